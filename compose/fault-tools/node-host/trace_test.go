package main

import (
	"os/exec"
	"runtime"
	"testing"
)

func TestStopsEveryThreadOfAProcess(t *testing.T) {
	runtime.LockOSThread()
	child := exec.Command("sleep", "600")
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	defer child.Process.Kill()
	pid := child.Process.Pid
	if running, _ := listRunningThreads(pid); len(running) == 0 {
		t.Fatal("the process has no running thread before it is stopped")
	}
	if err := stopThreads(pid); err != nil {
		t.Fatal(err)
	}
	if running, err := listRunningThreads(pid); err != nil || len(running) > 0 {
		t.Fatalf("still running: %v, %v", running, err)
	}
}

func TestFailsForAProcessThatDoesNotExist(t *testing.T) {
	if stopThreads(1<<30) == nil {
		t.Fatal("no error")
	}
}

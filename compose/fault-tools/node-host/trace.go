// Freezes and kills a process as a debugger does. The kernel ignores SIGSTOP and SIGKILL for process 1 of a container if they come
// from inside that container, and many images run the JVM as process 1.
package main

import (
	"fmt"
	"log"
	"os"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// Kernel constants from linux/ptrace.h.
const (
	ptraceSeize     = 0x4206
	ptraceInterrupt = 0x4207
	killOnExit      = 1 << 20
)

// freeze stops all threads of a process. The kernel resumes them when this program exits, for any reason.
func freeze(arguments []string) {
	// The tracer is a thread, not a process.
	runtime.LockOSThread()
	pid := readPid(arguments[0])
	if err := stopThreads(pid); err != nil {
		log.Fatalf("cannot freeze process %d: %v", pid, err)
	}
	printJSON(map[string]int{"frozen": pid})
	waitForSignal()
}

// kill makes the kernel send SIGKILL to a process, which it does when the tracer exits.
func kill(arguments []string) {
	runtime.LockOSThread()
	pid := readPid(arguments[0])
	if err := ptrace(ptraceSeize, pid, killOnExit); err != nil {
		log.Fatalf("cannot kill process %d: %v", pid, err)
	}
	printJSON(map[string]int{"killed": pid})
}

// stopThreads repeats until it finds no running thread, because a running thread can start another one.
func stopThreads(pid int) error {
	seized := map[int]bool{}
	for ; ; time.Sleep(time.Millisecond) {
		running, err := listRunningThreads(pid)
		if err != nil || len(running) == 0 {
			return err
		}
		for _, thread := range running {
			if seized[thread] {
				continue
			}
			if err := ptrace(ptraceSeize, thread, 0); err != nil {
				// Other threads may have exited since they were listed.
				if thread == pid {
					return err
				}
				continue
			}
			seized[thread] = true
			ptrace(ptraceInterrupt, thread, 0)
		}
	}
}

func listRunningThreads(pid int) (running []int, err error) {
	threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
	for _, thread := range threads {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/task/%s/stat", pid, thread.Name()))
		if err == nil && isRunning(string(stat)) {
			running = append(running, readPid(thread.Name()))
		}
	}
	return running, err
}

// The state follows the name, which is in parentheses: t is stopped by a tracer, Z and X have exited.
func isRunning(stat string) bool {
	fields := strings.Fields(stat[strings.LastIndex(stat, ")")+1:])
	return len(fields) > 0 && !strings.Contains("tZX", fields[0])
}

func ptrace(request, thread int, options uintptr) error {
	if _, _, failure := syscall.Syscall6(syscall.SYS_PTRACE, uintptr(request), uintptr(thread), 0, options, 0, 0); failure != 0 {
		return failure
	}
	return nil
}

func readPid(text string) int {
	pid, err := strconv.Atoi(text)
	if err != nil {
		log.Fatal(err)
	}
	return pid
}

// The slow-disk program starts a node with a file system between it and its data directory, which can delay or fail writes and flushes.
// It is the first process of the node's container, because the file system must be there before the node opens a file.
//
//	slow-disk run DIRECTORY RULES USER COMMAND …   mounts the file system, and runs the command as this user
//	slow-disk write DIRECTORY                      writes and flushes a file, and prints how long each took
//
// RULES is a file that can change at any time. rules.go has its format.
package main

import (
	"encoding/json"
	"errors"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("slow-disk: ")
	switch arguments := os.Args[2:]; os.Args[1] {
	case "run":
		run(arguments[0], arguments[1], arguments[2], arguments[3:])
	case "write":
		write(arguments[0])
	}
}

// run exits when the command exits, with the same exit code.
func run(directory, rulesFile, user string, command []string) {
	node := exec.Command(command[0], command[1:]...)
	node.Stdin, node.Stdout, node.Stderr = os.Stdin, os.Stdout, os.Stderr
	credential, err := credentialOf(user)
	if err != nil {
		log.Fatal(err)
	}
	node.SysProcAttr = &syscall.SysProcAttr{Credential: credential}
	if node.Dir, err = os.Getwd(); err != nil {
		log.Fatal(err)
	}
	if err := mount(directory, rulesFile); err != nil {
		log.Fatalf("could not mount the file system: %v", err)
	}
	// The kernel shuts down the file system when its last FUSE descriptor is closed. If the node inherited one, it could wait forever.
	for descriptor := 3; descriptor < 32; descriptor++ {
		syscall.CloseOnExec(descriptor)
	}
	signals := make(chan os.Signal, 8)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGHUP)
	if err := node.Start(); err != nil {
		log.Fatal(err)
	}
	go func() {
		for each := range signals {
			node.Process.Signal(each)
		}
	}()
	os.Exit(exitCode(node.Wait()))
}

// exitCode follows the shell's convention: 128 plus the signal number if a signal killed the process.
func exitCode(err error) int {
	var exit *exec.ExitError
	if !errors.As(err, &exit) {
		return 0
	}
	if status := exit.Sys().(syscall.WaitStatus); status.Signaled() {
		return 128 + int(status.Signal())
	}
	return exit.ExitCode()
}

func write(directory string) {
	path := filepath.Join(directory, "kafka-chaos-write")
	file, err := os.Create(path)
	if err != nil {
		log.Fatal(err)
	}
	defer os.Remove(path)
	writeMs := measure(func() error {
		_, err := file.Write(make([]byte, 4096))
		return err
	})
	flushMs := measure(file.Sync)
	json.NewEncoder(os.Stdout).Encode(map[string]float64{"writeMs": writeMs, "flushMs": flushMs})
}

func measure(work func() error) float64 {
	start := time.Now()
	if err := work(); err != nil {
		log.Fatal(err)
	}
	return float64(time.Since(start).Microseconds()) / 1000
}

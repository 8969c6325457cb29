package main

import (
	"net"
	"os"
	"os/exec"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

// inOwnNetwork runs the calling test again, in a new process whose network has only a loopback interface.
// It returns true in that process.
func inOwnNetwork(t *testing.T) bool {
	const marker = "KAFKA_CHAOS_OWN_NETWORK"
	if os.Getenv(marker) != "" {
		changeInterface(t, "lo", unix.SIOCSIFFLAGS, func(request *unix.Ifreq) { request.SetUint16(unix.IFF_UP) })
		return true
	}
	child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	child.Env = append(os.Environ(), marker+"=1")
	child.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	output, err := child.CombinedOutput()
	if child.ProcessState == nil {
		t.Skipf("a new network needs root: %v", err)
	}
	if err != nil {
		t.Fatalf("%s", output)
	}
	return false
}

// renameLoopback makes the rules apply to 127.0.0.1, because they spare only the interface with the name "lo".
func renameLoopback(t *testing.T) {
	changeInterface(t, "lo", unix.SIOCSIFFLAGS, func(request *unix.Ifreq) { request.SetUint16(0) })
	changeInterface(t, "lo", unix.SIOCSIFNAME, func(request *unix.Ifreq) { request.SetUint16('e') })
	changeInterface(t, "e", unix.SIOCSIFFLAGS, func(request *unix.Ifreq) { request.SetUint16(unix.IFF_UP) })
}

func changeInterface(t *testing.T, name string, operation uint, fill func(*unix.Ifreq)) {
	socket, _ := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0)
	defer unix.Close(socket)
	request, _ := unix.NewIfreq(name)
	fill(request)
	if err := unix.IoctlIfreq(socket, operation, request); err != nil {
		t.Fatal(err)
	}
}

func hold(t *testing.T, rules ...string) *heldTable {
	t.Helper()
	held, err := holdRules(rules)
	if err != nil {
		t.Fatal(err)
	}
	return held
}

// servePongs answers every connection to the address.
func servePongs(t *testing.T, address string) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		for {
			connection, _ := listener.Accept()
			connection.Write([]byte("pong"))
			connection.Close()
		}
	}()
}

package main

import (
	"bytes"
	"io"
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestForwardsLinesWithoutHeartbeatsUntilTheEnd(t *testing.T) {
	var forwarded bytes.Buffer
	forwardUntilSilent(strings.NewReader("\nfirst\n\n\nsecond\n"), &forwarded, time.Hour)
	if forwarded.String() != "first\nsecond\n" {
		t.Fatalf("forwarded %q", forwarded.String())
	}
}

func TestEndsWhenAnOpenInputStaysSilent(t *testing.T) {
	silent, writer := io.Pipe()
	defer writer.Close()
	forwardUntilSilent(silent, io.Discard, time.Millisecond)
}

func TestStaysWhileACommandIsRunning(t *testing.T) {
	listener, err := net.Listen("unix", filepath.Join(t.TempDir(), "socket"))
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	visitor, err := net.Dial("unix", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	const unused = 500 * time.Millisecond
	ended := make(chan bool)
	go func() {
		waitUntilUnused(listener, unused)
		close(ended)
	}()
	select {
	case <-ended:
		t.Fatal("it ended although a command was running")
	case <-time.After(3 * unused):
	}
	visitor.Close()
	<-ended
}

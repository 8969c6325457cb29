// Makes the helper safe in somebody else's pod, where nobody removes it: an ephemeral container cannot be deleted, and a command of
// "kubectl exec" keeps running when its caller has vanished.
package main

import (
	"bufio"
	"io"
	"log"
	"net"
	"os"
	"time"
)

// Each container has a /dev of its own, which is writable even if the root file system is not.
const visitSocket = "/dev/kafka-chaos.sock"

// idle is the first process of the container. It exits when no command has run for the given time.
func idle(arguments []string) {
	listener, err := net.Listen("unix", visitSocket)
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		waitForSignal()
		os.Exit(0)
	}()
	waitUntilUnused(listener, milliseconds(arguments[0]))
}

// waitUntilUnused returns when the listener has had no open connection for the given time.
func waitUntilUnused(listener net.Listener, unused time.Duration) {
	changes := make(chan int)
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			go func() {
				changes <- 1
				io.Copy(io.Discard, connection)
				connection.Close()
				changes <- -1
			}()
		}
	}()
	for visitors := 0; ; {
		select {
		case change := <-changes:
			visitors += change
		case <-time.After(unused):
			if visitors == 0 {
				return
			}
		}
	}
}

// visit runs another command, and ends it when standard input is closed or has been silent for the given time.
func visit(arguments []string) {
	presence, err := net.Dial("unix", visitSocket)
	// The socket is missing for a moment after the start of the container.
	if err == nil {
		defer presence.Close()
	}
	reader, writer := io.Pipe()
	input = reader
	go func() {
		forwardUntilSilent(os.Stdin, writer, milliseconds(arguments[0]))
		writer.Close()
		// Only intercept ends by itself when its input is closed, and it has to stop Toxiproxy first.
		if arguments[1] != "intercept" {
			os.Exit(0)
		}
	}()
	commands[arguments[1]](arguments[2:])
}

// forwardUntilSilent copies lines until the source ends, or has no line for the given time. Empty lines are heartbeats, and are not copied.
func forwardUntilSilent(source io.Reader, destination io.Writer, silence time.Duration) {
	ended := make(chan bool, 2)
	timer := time.AfterFunc(silence, func() { ended <- true })
	go func() {
		for lines := bufio.NewReader(source); ; timer.Reset(silence) {
			line, err := lines.ReadBytes('\n')
			if err != nil {
				ended <- true
				return
			}
			if len(line) > 1 {
				destination.Write(line)
			}
		}
	}()
	<-ended
}

package main

import (
	"net"
	"testing"
	"time"
)

// serve handles one connection after it has read the ping.
func serve(t *testing.T, handle func(*net.TCPConn)) net.Listener {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	go func() {
		if connection, err := listener.Accept(); err == nil {
			connection.Read(make([]byte, 4))
			handle(connection.(*net.TCPConn))
		}
	}()
	return listener
}

func TestPingTellsHowAServiceResponds(t *testing.T) {
	for want, handle := range map[string]func(*net.TCPConn){
		"bytes":  func(c *net.TCPConn) { c.Write([]byte("pong")); c.Close() },
		"closed": func(c *net.TCPConn) { c.Close() },
		"reset":  func(c *net.TCPConn) { c.SetLinger(0); c.Close() },
	} {
		address := serve(t, handle).Addr().String()
		if found := pingOne(address, []byte("ping"), 0, time.Minute, time.Minute); found.Answer != want {
			t.Errorf("got %q, want %q", found.Answer, want)
		}
	}
}

func TestPingOfAClosedPortIsRefused(t *testing.T) {
	listener := serve(t, func(*net.TCPConn) {})
	listener.Close()
	if found := pingOne(listener.Addr().String(), nil, 0, time.Minute, time.Minute); found.Answer != "refused" {
		t.Errorf("got %q", found.Answer)
	}
}

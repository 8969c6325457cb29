package main

import (
	"context"
	"net"
	"testing"
	"time"
)

func TestPortListensWhileAnyServerDoesUntilRetired(t *testing.T) {
	front, first, second := listenLocally(t), listenLocally(t), listenLocally(t)
	front.Close()
	address, servers := front.Addr().String(), []string{first.Addr().String(), second.Addr().String()}
	expectListening := func(expected bool, when string) {
		t.Helper()
		// The port may still be in its previous state.
		time.Sleep(3 * checkEvery)
		for began := time.Now(); isAnyListening([]string{address}) != expected; time.Sleep(checkEvery) {
			if time.Since(began) > 10*time.Second {
				t.Fatalf("listening is %v %s", !expected, when)
			}
		}
	}
	serving, retire := context.WithCancel(context.Background())
	defer retire()
	go listenWhileServed(serving, address, servers, func(net.Listener) {})

	first.Close()
	expectListening(true, "with one of two servers")
	second.Close()
	expectListening(false, "without a server")
	returned, err := net.Listen("tcp", servers[0])
	if err != nil {
		t.Fatal(err)
	}
	defer returned.Close()
	expectListening(true, "after a server has returned")
	retire()
	expectListening(false, "at the old address")
}

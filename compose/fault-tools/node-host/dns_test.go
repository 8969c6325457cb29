package main

import (
	"context"
	"encoding/binary"
	"io"
	"net"
	"testing"
	"time"
)

// serveDNS answers "no such host" to every query on the port, over UDP and TCP.
func serveDNS(t *testing.T, address string) {
	respond := func(query []byte) []byte {
		query[2], query[3] = 0x81, 0x83
		return query
	}
	udp, udpErr := net.ListenPacket("udp", address)
	tcp, tcpErr := net.Listen("tcp", address)
	if udpErr != nil || tcpErr != nil {
		t.Fatal(udpErr, tcpErr)
	}
	go func() {
		for query := make([]byte, 512); ; {
			length, client, _ := udp.ReadFrom(query)
			udp.WriteTo(respond(query[:length]), client)
		}
	}()
	go func() {
		for {
			client, _ := tcp.Accept()
			go func() {
				size := make([]byte, 2)
				io.ReadFull(client, size)
				query := make([]byte, binary.BigEndian.Uint16(size))
				if length, _ := io.ReadFull(client, query); length > 0 {
					client.Write(append(size, respond(query)...))
				}
			}()
		}
	}()
}

func lookUpAt(protocol, server string, within time.Duration) lookupResult {
	dial := func(limit context.Context, _, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(limit, protocol, server)
	}
	return lookUpName(&net.Resolver{PreferGo: true, Dial: dial}, "broker.example.", within)
}

func TestBreaksOnlyLookupsAndOnlyWhileTheRulesAreHeld(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	const server, otherService, patience = "127.0.0.1:53", "127.0.0.1:54", 30 * time.Second
	serveDNS(t, server)
	serveDNS(t, otherService)
	for _, each := range []struct {
		rule, outcome string
		within        time.Duration
		leastMs       int64
	}{
		{"dns lose", "timed out", 300 * time.Millisecond, 0},
		{"dns reject", "failed", patience, 0},
		{"dns delay=200", "answered", patience, 200},
	} {
		for _, protocol := range []string{"udp", "tcp"} {
			held := hold(t, each.rule)
			if got := lookUpAt(protocol, server, each.within); got.Outcome != each.outcome || got.Ms < each.leastMs {
				t.Errorf("%s over %s: %+v", each.rule, protocol, got)
			}
			if got := lookUpAt(protocol, otherService, patience); got.Outcome != "answered" {
				t.Errorf("%s over %s, on another port: %+v", each.rule, protocol, got)
			}
			held.connection.CloseLasting()
			if got := lookUpAt(protocol, server, patience); got.Outcome != "answered" {
				t.Errorf("after %s over %s: %+v", each.rule, protocol, got)
			}
		}
	}
}

func TestRefusesUnknownDNSRules(t *testing.T) {
	for _, rule := range []string{"dns", "dns slow", "dns delay=soon", "dns lose reject"} {
		if _, err := parseRules([]string{rule}); err == nil {
			t.Errorf("%q was accepted", rule)
		}
	}
}

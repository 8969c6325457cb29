// The ports of the gateway that stand for brokers.
package main

import (
	"context"
	"encoding/binary"
	"log"
	"net"
	"strconv"
	"time"
)

const checkEvery = 100 * time.Millisecond

// listenWhileServed refuses connections while all servers do, and from the end of `serving` on.
func listenWhileServed(serving context.Context, address string, servers []string, serve func(net.Listener)) {
	for ; serving.Err() == nil; time.Sleep(checkEvery) {
		if !isAnyListening(servers) {
			continue
		}
		listener, err := net.Listen("tcp", address)
		if err != nil {
			log.Fatal(err)
		}
		go serve(listener)
		for serving.Err() == nil && isAnyListening(servers) {
			time.Sleep(checkEvery)
		}
		listener.Close()
	}
}

// The tap ignores a connection that has no mark.
func isAnyListening(servers []string) bool {
	for _, server := range servers {
		if connection, err := net.Dial("tcp", server); err == nil {
			connection.(*net.TCPConn).SetLinger(0)
			connection.Close()
			return true
		}
	}
	return false
}

// watchDials sees the attempts to connect to closed ports, which only a raw socket can. Without the permission for
// one, as on Podman, it reports nothing.
func watchDials(ports map[string]bool, onDial func(client string)) {
	socket, err := net.ListenIP("ip4:tcp", nil)
	if err != nil {
		return
	}
	segment := make([]byte, 128)
	for {
		count, client, err := socket.ReadFromIP(segment)
		if err != nil {
			return
		}
		if ports[readDialedPort(segment[:count])] {
			onDial(client.IP.String())
		}
	}
}

// readDialedPort returns an empty text for a TCP segment that does not open a connection.
func readDialedPort(segment []byte) string {
	const syn, ack = 0x02, 0x10
	if len(segment) <= tcpFlags || segment[tcpFlags]&(syn|ack) != syn {
		return ""
	}
	return strconv.Itoa(int(binary.BigEndian.Uint16(segment[destinationPort:])))
}

// The gateway takes the place of the broker in a Compose project.
package main

import (
	"fmt"
	"log"
	"net"
	"strings"
	"sync"
)

func gateway(routes []string) {
	var known sync.Map
	printOnce := func(client string) {
		if _, isKnown := known.LoadOrStore(client, true); !isKnown {
			fmt.Printf("client %s connected\n", client)
		}
	}
	for _, route := range routes {
		port, servers, _ := strings.Cut(route, "=")
		listener, err := net.Listen("tcp", ":"+port)
		if err != nil {
			log.Fatal(err)
		}
		go func() { log.Fatal(forwardInTurn(listener, strings.Split(servers, ","), printOnce)) }()
	}
	waitForSignal()
}

// forwardInTurn gives each client the servers in turn, so that its next attempt gets past a dead server.
func forwardInTurn(listener net.Listener, servers []string, onClient func(address string)) error {
	turns := map[string]int{}
	for {
		client, err := listener.Accept()
		if err != nil {
			return err
		}
		address := client.RemoteAddr().(*net.TCPAddr).IP.String()
		onClient(address)
		go forwardOrReset(client.(*net.TCPConn), servers[turns[address]%len(servers)])
		turns[address]++
	}
}

func forwardOrReset(client *net.TCPConn, address string) {
	server, err := net.Dial("tcp", address)
	if err != nil {
		client.SetLinger(0)
		client.Close()
		return
	}
	go forward(server.(*net.TCPConn), client)
	forward(client, server.(*net.TCPConn))
}

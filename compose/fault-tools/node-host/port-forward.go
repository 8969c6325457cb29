// Forwards ports to a server that does not always listen.
//
// Toxiproxy accepts a connection before it knows whether the server listens. If it does not, Toxiproxy can only close the
// connection. For most clients this is like a refused connection, but not for ZooKeeper: for some milliseconds after
// each election, the leader does not listen yet. A follower retries a refused connection, but abandons a leader that
// closes it. So this program accepts the connection, and waits for the server as long as a follower would retry.
package main

import (
	"io"
	"log"
	"net"
	"time"
)

const (
	connectTimeout = time.Second
	retryInterval  = 10 * time.Millisecond
)

// listen forwards connections from a port to the port of the server.
func listen(port, serverPort string) {
	listener, err := net.Listen("tcp", ":"+port)
	if err != nil {
		log.Fatal(err)
	}
	go forwardConnections(listener, "127.0.0.1:"+serverPort)
}

func forwardConnections(listener net.Listener, server string) {
	for {
		client, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go relay(client.(*net.TCPConn), server)
	}
}

func relay(client *net.TCPConn, address string) {
	defer client.Close()
	server, err := dial(address)
	if err != nil {
		return
	}
	defer server.Close()
	go forward(server, client)
	forward(client, server)
}

func dial(address string) (*net.TCPConn, error) {
	for deadline := time.Now().Add(connectTimeout); ; time.Sleep(retryInterval) {
		server, err := net.Dial("tcp", address)
		if err == nil {
			return server.(*net.TCPConn), nil
		}
		if time.Now().After(deadline) {
			return nil, err
		}
	}
}

// forward copies one direction until it ends, and then closes both: ZooKeeper and Kafka never use only one.
func forward(to, from *net.TCPConn) {
	io.Copy(to, from)
	to.Close()
	from.Close()
}

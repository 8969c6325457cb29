// Sends the connections of an already running node through Toxiproxy, in the node's own network.
//
// Toxiproxy's API has no authentication, so it listens only on the loopback interface. API requests arrive on standard input, one
// per line. When the input is closed, even if kafka-chaos was killed, this program exits, and the kernel removes the rules.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"
)

type call struct {
	ID     int             `json:"id"`
	Method string          `json:"method"`
	Path   string          `json:"path"`
	Body   json.RawMessage `json:"body"`
}

// The body of the first call, which this program handles itself.
type interception struct {
	Links []struct {
		Name string `json:"name"`
		// The port of the proxy, and the port of the node.
		Listen int `json:"listen"`
		Port   int `json:"port"`
		// The addresses of the node. It may listen on only one of them.
		Addresses []string `json:"addresses"`
		// For ZooKeeper's peers: see port-forward.go.
		Waits bool `json:"waits"`
	} `json:"links"`
	Rules []string `json:"rules"`
}

func intercept([]string) {
	api, stop := startToxiproxy()
	// Toxiproxy closes its connections while the rules still exist. A pod has no other NAT rule, so afterwards the kernel would no longer
	// translate the port of these packets. A follower that waits for a response would ignore them, and wait for its request timeout.
	defer stop()
	var output sync.Mutex
	answer := func(id int, status int, body []byte) {
		output.Lock()
		defer output.Unlock()
		printJSON(map[string]any{"id": id, "status": status, "body": string(body)})
	}
	lines := bufio.NewScanner(input)
	lines.Buffer(nil, 256<<20)
	for lines.Scan() {
		var c call
		// Some Docker engines write the rest of the attach request to standard input.
		if json.Unmarshal(lines.Bytes(), &c) != nil {
			continue
		}
		go func() {
			if c.Path == "/intercept" {
				redirect(api, c.Body)
				answer(c.ID, http.StatusOK, nil)
				return
			}
			status, body := request(api, c)
			answer(c.ID, status, body)
		}()
	}
}

func listenOnFreePort() net.Listener {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	return listener
}

// stop returns when Toxiproxy has exited.
func startToxiproxy() (address string, stop func()) {
	free := listenOnFreePort()
	address = free.Addr().String()
	free.Close()
	running, cancel := context.WithCancel(context.Background())
	server := exec.CommandContext(running, "/toxiproxy", "-host=127.0.0.1", "-port="+strings.TrimPrefix(address, "127.0.0.1:"))
	// In a pod, the container outlives this program.
	server.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	exited := make(chan struct{})
	go func() {
		// Rules without a proxy would cut the node off.
		if err := server.Run(); running.Err() == nil {
			log.Fatalf("Toxiproxy exited: %v", err)
		}
		close(exited)
	}()
	for !isListening(address) {
		time.Sleep(retryInterval)
	}
	return address, func() {
		cancel()
		<-exited
	}
}

func isListening(address string) bool {
	connection, err := net.DialTimeout("tcp", address, time.Second)
	if err == nil {
		connection.Close()
	}
	return err == nil
}

func request(api string, c call) (status int, body []byte) {
	sent, err := http.NewRequest(c.Method, "http://"+api+c.Path, bytes.NewReader(c.Body))
	if err != nil {
		return http.StatusBadRequest, []byte(err.Error())
	}
	received, err := http.DefaultClient.Do(sent)
	if err != nil {
		return http.StatusBadGateway, []byte(err.Error())
	}
	defer received.Body.Close()
	body, _ = io.ReadAll(received.Body)
	return received.StatusCode, body
}

// redirect creates the proxies, and then the rules.
func redirect(api string, data []byte) {
	var wanted interception
	if err := json.Unmarshal(data, &wanted); err != nil {
		log.Fatal(err)
	}
	for _, link := range wanted.Links {
		upstream := fmt.Sprintf("%s:%d", link.Addresses[0], link.Port)
		for _, host := range link.Addresses[1:] {
			if other := fmt.Sprintf("%s:%d", host, link.Port); !isListening(upstream) && isListening(other) {
				upstream = other
			}
		}
		if link.Waits {
			listener := listenOnFreePort()
			go forwardConnections(listener, upstream)
			upstream = listener.Addr().String()
		}
		proxy, _ := json.Marshal(map[string]any{"name": link.Name, "listen": fmt.Sprintf("0.0.0.0:%d", link.Listen), "upstream": upstream})
		if status, body := request(api, call{Method: http.MethodPost, Path: "/proxies", Body: proxy}); status != http.StatusCreated {
			log.Fatalf("could not create the proxy for %s: %s", link.Name, body)
		}
	}
	holdUntilExit(wanted.Rules)
}

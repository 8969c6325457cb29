// Breaks the DNS lookups of this network, and makes a lookup to prove it.
//
// The rules match port 53 over UDP and TCP on every interface, because Docker's resolver is on the loopback interface. They translate no
// address, so they also apply to sockets that are already open.
package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	// Before NAT, with which Docker changes the port of its resolver.
	rawPriority     = -300
	portUnreachable = 1
)

// dnsMessages returns the netlink messages for the rule "dns lose", "dns reject" or "dns delay=MS". A delay starts its queue.
func dnsMessages(table []byte, action string) ([][]byte, error) {
	// A program gets an error at once if its own packet is dropped. To make it wait, the rules must hold back the responses.
	ofResponses := func(verdict []byte) [][]byte {
		return [][]byte{
			dnsRule(table, "input", syscall.IPPROTO_UDP, verdict),
			dnsRule(table, "input", syscall.IPPROTO_TCP, verdict),
		}
	}
	switch name, value, _ := strings.Cut(action, "="); name {
	case "lose":
		return ofResponses(drop()), nil
	case "reject":
		return [][]byte{
			chain(table, "queries", "filter", hookOutput, rawPriority),
			dnsRule(table, "queries", syscall.IPPROTO_UDP, reject(withICMP, portUnreachable)),
			dnsRule(table, "queries", syscall.IPPROTO_TCP, reject(withReset, 0)),
		}, nil
	case "delay":
		count, err := strconv.ParseUint(value, 10, 32)
		if err != nil {
			return nil, err
		}
		enqueue, err := delayPackets(time.Duration(count) * time.Millisecond)
		return ofResponses(enqueue), err
	}
	return nil, fmt.Errorf("unknown option %q", action)
}

func dnsRule(table []byte, chainName string, protocol byte, verdict []byte) []byte {
	serverPort := map[string]uint32{"input": 0, "queries": 2}[chainName]
	return message(newRule, attribute(1, table), attribute(2, text(chainName)), attribute(4,
		load("meta", 16), compare(equal, []byte{protocol}),
		payload(portBase, serverPort, 2), compare(equal, []byte{0, 53}),
		verdict))
}

type lookupResult struct {
	// answered, failed or timed out.
	Outcome string `json:"outcome"`
	Ms      int64  `json:"ms"`
}

func lookup(arguments []string) {
	printJSON(lookUpName(&net.Resolver{PreferGo: true}, arguments[1], milliseconds(arguments[0])))
}

// lookUpName has no cache, and tries the search domains of /etc/resolv.conf as other programs do. "No such host" is an answer.
func lookUpName(resolver *net.Resolver, name string, within time.Duration) lookupResult {
	began := time.Now()
	limit, cancel := context.WithTimeout(context.Background(), within)
	defer cancel()
	_, err := resolver.LookupIP(limit, "ip4", name)
	result := lookupResult{Outcome: "failed", Ms: time.Since(began).Milliseconds()}
	var failure *net.DNSError
	switch isDNSError := errors.As(err, &failure); {
	case err == nil || isDNSError && failure.IsNotFound:
		result.Outcome = "answered"
	case limit.Err() != nil || isDNSError && failure.IsTimeout:
		result.Outcome = "timed out"
	}
	return result
}

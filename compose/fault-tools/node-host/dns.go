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
	"time"

	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"
)

const dnsPort = 53

// dnsRules translates "dns lose", "dns reject" or "dns delay=MS". A delay starts its queue.
func dnsRules(action string) ([]rule, error) {
	// A program gets an error at once if its own packet is dropped. To make it wait, the rules must hold back the responses.
	ofResponses := func(verdict expr.Any) []rule {
		return []rule{
			{"input", append(matchPort(unix.IPPROTO_UDP, sourcePort, dnsPort), verdict)},
			{"input", append(matchPort(unix.IPPROTO_TCP, sourcePort, dnsPort), verdict)},
		}
	}
	switch name, value, _ := strings.Cut(action, "="); name {
	case "lose":
		return ofResponses(drop), nil
	case "reject":
		unreachable := &expr.Reject{Type: unix.NFT_REJECT_ICMPX_UNREACH, Code: unix.NFT_REJECT_ICMPX_PORT_UNREACH}
		return []rule{
			{"queries", append(matchPort(unix.IPPROTO_UDP, destinationPort, dnsPort), unreachable)},
			{"queries", append(matchPort(unix.IPPROTO_TCP, destinationPort, dnsPort), rejectWithReset)},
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

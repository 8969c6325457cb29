// Drops, rejects or redirects packets in the network of this container, with nftables.
//
// The rules are in a table of their own that belongs to this process: the kernel removes it when the process exits, for any
// reason. No other rule is read or changed.
package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"log"
	"math"
	"net"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// Kernel constants from linux/netfilter/nf_tables.h and nfnetlink.h.
const (
	netfilter   = 12
	subsystem   = 10
	batchBegin  = 0x10
	batchEnd    = 0x11
	newTable    = subsystem<<8 | 0
	newChain    = subsystem<<8 | 3
	newRule     = subsystem<<8 | 6
	getRule     = subsystem<<8 | 7
	familyInet  = 1
	ownedTable  = 2
	hookArrival = 0
	natPriority = -100
	hookInput   = 1
	hookOutput  = 3
	networkBase = 1
	portBase    = 2
	equal       = 0
	notEqual    = 1
	less        = 2
	withReset   = 1
	withICMP    = 2
	countEvery  = 250 * time.Millisecond
	// Losses are counted per 10,000 packets, so that a percentage can have two decimals.
	lossScale = 10_000
)

// packets adds a rule for each argument, such as "input lose=10 from=10.0.0.2 to-port=9092", and keeps them until the process exits.
func packets(arguments []string) {
	go reportLosses(holdRules(arguments))
	waitForSignal()
}

func openNetlink() int {
	socket, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_RAW|syscall.SOCK_CLOEXEC, netfilter)
	if err != nil {
		log.Fatal(err)
	}
	if err := syscall.Bind(socket, &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}); err != nil {
		log.Fatal(err)
	}
	return socket
}

func holdRules(rules []string) (socket int, table []byte) {
	socket = openNetlink()
	// Several of these processes can share a network.
	table = text(fmt.Sprintf("kafka-chaos-%x", time.Now().UnixNano()))
	messages, err := tableMessages(table, rules)
	if err != nil {
		log.Fatal(err)
	}
	if err := commit(socket, messages); err != nil {
		log.Fatalf("the kernel rejected the nftables rules: %v", err)
	}
	return socket, table
}

// tableMessages returns the netlink messages that create the table, its chains and its rules.
func tableMessages(table []byte, rules []string) ([][]byte, error) {
	messages := [][]byte{
		message(newTable, attribute(1, table), attribute(2, number(ownedTable))),
		chain(table, "input", "filter", hookInput, 0),
		chain(table, "output", "filter", hookOutput, 0),
	}
	// Not every kernel supports NAT, and only redirects need it.
	if strings.Contains(strings.Join(rules, " "), "redirect=") {
		messages = append(messages, chain(table, "arrival", "nat", hookArrival, natPriority))
	}
	for _, rule := range rules {
		own, err := ruleMessages(table, strings.Fields(rule))
		if err != nil {
			return nil, fmt.Errorf("invalid rule %q: %w", rule, err)
		}
		messages = append(messages, own...)
	}
	return messages, nil
}

func ruleMessages(table []byte, words []string) ([][]byte, error) {
	if len(words) == 2 && words[0] == "dns" {
		return dnsMessages(table, words[1])
	}
	attributes, err := readRule(table, words)
	return [][]byte{message(newRule, attributes...)}, err
}

// reportLosses prints how many packets the rules have dropped: at first zero, and then whenever the number has changed.
func reportLosses(socket int, table []byte) {
	for last := int64(-1); ; time.Sleep(countEvery) {
		lost, err := countLost(socket, table)
		if err != nil {
			log.Fatal(err)
		}
		if lost != last {
			printJSON(map[string]int64{"lost": lost})
			last = lost
		}
	}
}

func chain(table []byte, name, kind string, hook uint32, priority int32) []byte {
	return message(newChain,
		attribute(1, table), attribute(3, text(name)),
		attribute(4, attribute(1, number(hook)), attribute(2, number(uint32(priority)))),
		attribute(7, text(kind)))
}

func readRule(table []byte, words []string) ([][]byte, error) {
	if len(words) == 0 {
		return nil, errors.New("it is empty")
	}
	interfaceKey := map[string]uint32{"arrival": 6, "input": 6, "output": 7}[words[0]]
	// The health check of a container uses the loopback interface.
	loopback := make([]byte, 16)
	copy(loopback, "lo")
	expressions := [][]byte{load("meta", interfaceKey), compare(notEqual, loopback)}
	var verdict [][]byte
	for _, word := range words[1:] {
		name, value, _ := strings.Cut(word, "=")
		switch name {
		case "from", "to", "not-from", "not-to":
			offset := map[string]uint32{"from": 12, "to": 16}[strings.TrimPrefix(name, "not-")]
			operator := uint32(equal)
			if strings.HasPrefix(name, "not-") {
				operator = notEqual
			}
			address := net.ParseIP(value).To4()
			if address == nil {
				return nil, fmt.Errorf("%q is not an IPv4 address", value)
			}
			expressions = append(expressions, load("meta", 15), compare(equal, []byte{2}),
				payload(networkBase, offset, 4), compare(operator, address))
		case "from-port", "to-port":
			port, err := strconv.ParseUint(value, 10, 16)
			if err != nil {
				return nil, err
			}
			offset := map[string]uint32{"from-port": 0, "to-port": 2}[name]
			expressions = append(expressions, load("meta", 16), compare(equal, []byte{syscall.IPPROTO_TCP}),
				payload(portBase, offset, 2), compare(equal, []byte{byte(port >> 8), byte(port)}))
		case "lose":
			percent, err := strconv.ParseFloat(value, 64)
			if err != nil {
				return nil, err
			}
			verdict = [][]byte{
				expression("numgen", attribute(1, number(1)), attribute(2, number(lossScale)), attribute(3, number(1))),
				expression("byteorder", attribute(1, number(1)), attribute(2, number(1)), attribute(3, number(1)),
					attribute(4, number(4)), attribute(5, number(4))),
				compare(less, number(uint32(math.Round(percent*lossScale/100)))),
				drop(),
			}
		case "redirect":
			port, err := strconv.ParseUint(value, 10, 16)
			if err != nil {
				return nil, err
			}
			verdict = [][]byte{
				expression("immediate", attribute(1, number(1)), attribute(2, attribute(1, []byte{byte(port >> 8), byte(port)}))),
				expression("redir", attribute(1, number(1))),
			}
		case "reject":
			// The resets that close the connections must pass.
			const flags, reset = 13, 4
			verdict = [][]byte{
				payload(portBase, flags, 1),
				expression("bitwise", attribute(1, number(1)), attribute(2, number(1)), attribute(3, number(1)),
					attribute(4, attribute(1, []byte{reset})), attribute(5, attribute(1, []byte{0}))),
				compare(equal, []byte{0}),
				reject(withReset, 0),
			}
		default:
			return nil, fmt.Errorf("unknown option %q", word)
		}
	}
	if verdict == nil {
		return nil, errors.New("it needs one of lose, reject and redirect")
	}
	// The counter comes before the last expression, which drops or rejects the packet.
	last := len(verdict) - 1
	expressions = append(append(expressions, verdict[:last]...), expression("counter"), verdict[last])
	return [][]byte{attribute(1, table), attribute(2, text(words[0])), attribute(4, expressions...)}, nil
}

// Every expression uses the first register.
func expression(name string, attributes ...[]byte) []byte {
	return attribute(1, attribute(1, text(name)), attribute(2, attributes...))
}

func drop() []byte {
	return expression("immediate", attribute(1, number(0)), attribute(2, attribute(2, attribute(1, number(0)))))
}

func reject(kind uint32, code byte) []byte {
	return expression("reject", attribute(1, number(kind)), attribute(2, []byte{code}))
}

func load(what string, key uint32) []byte {
	return expression(what, attribute(1, number(1)), attribute(2, number(key)))
}

func payload(base, offset, length uint32) []byte {
	return expression("payload", attribute(1, number(1)), attribute(2, number(base)), attribute(3, number(offset)),
		attribute(4, number(length)))
}

func compare(operator uint32, value []byte) []byte {
	return expression("cmp", attribute(1, number(1)), attribute(2, number(operator)), attribute(3, attribute(1, value)))
}

// The values of nftables are big-endian.
func number(value uint32) []byte {
	return binary.BigEndian.AppendUint32(nil, value)
}

func text(value string) []byte {
	return append([]byte(value), 0)
}

// attribute encodes a value, or nested attributes. Netlink's own numbers have the byte order of the machine.
func attribute(kind uint16, values ...[]byte) []byte {
	encoded := make([]byte, 4)
	for _, value := range values {
		encoded = append(encoded, value...)
	}
	binary.LittleEndian.PutUint16(encoded, uint16(len(encoded)))
	binary.LittleEndian.PutUint16(encoded[2:], kind)
	for len(encoded)%4 != 0 {
		encoded = append(encoded, 0)
	}
	return encoded
}

func message(kind uint16, attributes ...[]byte) []byte {
	flags := uint16(syscall.NLM_F_REQUEST)
	body := []byte{familyInet, 0, 0, 0}
	if kind == batchBegin || kind == batchEnd {
		body = []byte{0, 0, 0, subsystem}
	} else {
		flags |= syscall.NLM_F_CREATE | syscall.NLM_F_APPEND | syscall.NLM_F_ACK
	}
	encoded := append(make([]byte, 16), body...)
	for _, each := range attributes {
		encoded = append(encoded, each...)
	}
	binary.LittleEndian.PutUint32(encoded, uint32(len(encoded)))
	binary.LittleEndian.PutUint16(encoded[4:], kind)
	binary.LittleEndian.PutUint16(encoded[6:], flags)
	return encoded
}

// countLost adds up the counters of all rules.
func countLost(socket int, table []byte) (int64, error) {
	request := message(getRule, attribute(1, table))
	binary.LittleEndian.PutUint16(request[6:], syscall.NLM_F_REQUEST|syscall.NLM_F_DUMP)
	if err := syscall.Sendto(socket, request, 0, &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}); err != nil {
		return 0, err
	}
	lost := int64(0)
	answer := make([]byte, 64*1024)
	for {
		length, _, err := syscall.Recvfrom(socket, answer, 0)
		if err != nil {
			return 0, err
		}
		parsed, err := syscall.ParseNetlinkMessage(answer[:length])
		if err != nil {
			return 0, err
		}
		for _, each := range parsed {
			if each.Header.Type == syscall.NLMSG_DONE {
				return lost, nil
			}
			if each.Header.Type != newRule {
				continue
			}
			lost += readCounter(each.Data[4:])
		}
	}
}

// readCounter returns the number of packets that a rule has counted.
func readCounter(rule []byte) (packets int64) {
	for _, expressions := range find(4, rule) {
		for _, one := range find(1, expressions) {
			if name := find(1, one); len(name) == 1 && string(name[0]) == "counter\x00" {
				packets += int64(binary.BigEndian.Uint64(find(2, find(2, one)[0])[0]))
			}
		}
	}
	return packets
}

// find returns the values of all attributes of a kind.
func find(kind uint16, attributes []byte) [][]byte {
	var found [][]byte
	for len(attributes) >= 4 {
		length := int(binary.LittleEndian.Uint16(attributes))
		if length < 4 || length > len(attributes) {
			break
		}
		if binary.LittleEndian.Uint16(attributes[2:])&0x3fff == kind {
			found = append(found, attributes[4:length])
		}
		attributes = attributes[min((length+3)/4*4, len(attributes)):]
	}
	return found
}

func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}

// commit sends all messages as one change, and returns the first error of the kernel.
func commit(socket int, messages [][]byte) error {
	batch := message(batchBegin)
	for _, each := range messages {
		batch = append(batch, each...)
	}
	return exchange(socket, append(batch, message(batchEnd)...), len(messages))
}

// exchange sends a request, and waits for this number of acknowledgements.
func exchange(socket int, request []byte, expected int) error {
	if err := syscall.Sendto(socket, request, 0, &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}); err != nil {
		return err
	}
	for acknowledged := 0; acknowledged < expected; {
		answer := make([]byte, 64*1024)
		length, _, err := syscall.Recvfrom(socket, answer, 0)
		if err != nil {
			return err
		}
		count, err := countAcknowledged(answer[:length])
		if err != nil {
			return err
		}
		acknowledged += count
	}
	return nil
}

// countAcknowledged reads a response of the kernel. An acknowledgement is an error message with the code 0.
func countAcknowledged(response []byte) (count int, err error) {
	parsed, err := syscall.ParseNetlinkMessage(response)
	for _, each := range parsed {
		if each.Header.Type != syscall.NLMSG_ERROR {
			continue
		}
		if code := int32(binary.LittleEndian.Uint32(each.Data)); code != 0 {
			return count, syscall.Errno(-code)
		}
		count++
	}
	return count, err
}

// Translates rules such as "input lose=10 from=10.0.0.2 to-port=9092" into expressions of nftables.
package main

import (
	"errors"
	"fmt"
	"math"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/google/nftables/binaryutil"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"
)

const (
	// Every expression uses the first register.
	register = 1
	// Losses are counted per 10,000 packets, so that a percentage can have two decimals.
	lossScale = 10_000
	// Offsets in the headers of IPv4, and of TCP and UDP.
	sourceAddress, destinationAddress = 12, 16
	sourcePort, destinationPort       = 0, 2
	tcpFlags                          = 13
	// Flags of TCP.
	synchronize, reset, push, acknowledge = 2, 4, 8, 16
)

var (
	drop            = &expr.Verdict{Kind: expr.VerdictDrop}
	rejectWithReset = &expr.Reject{Type: unix.NFT_REJECT_TCP_RST}
	interfaceKeys   = map[string]expr.MetaKey{"arrival": expr.MetaKeyIIFNAME, "input": expr.MetaKeyIIFNAME, "output": expr.MetaKeyOIFNAME}
)

type rule struct {
	chain       string
	expressions []expr.Any
}

func parseRules(texts []string) (rules []rule, err error) {
	for _, text := range texts {
		parsed, err := parseRule(strings.Fields(text))
		if err != nil {
			return nil, fmt.Errorf("cannot use the rule %q: %w", text, err)
		}
		rules = append(rules, parsed...)
	}
	return rules, nil
}

func parseRule(words []string) ([]rule, error) {
	if len(words) == 2 && words[0] == "dns" {
		return dnsRules(words[1])
	}
	if len(words) == 0 || interfaceKeys[words[0]] == 0 {
		return nil, errors.New("it must begin with input, output or arrival")
	}
	// The health check of a container uses the loopback interface.
	loopback := make([]byte, unix.IFNAMSIZ)
	copy(loopback, "lo")
	matches := matchMeta(interfaceKeys[words[0]], expr.CmpOpNeq, loopback...)
	var action []expr.Any
	for _, word := range words[1:] {
		var match []expr.Any
		var err error
		switch name, value, _ := strings.Cut(word, "="); name {
		case "from", "to", "not-from", "not-to":
			match, err = parseAddress(name, value)
		case "from-port", "to-port":
			match, err = parsePort(name, value)
		case "syn":
			match = append(matchMeta(expr.MetaKeyL4PROTO, expr.CmpOpEq, unix.IPPROTO_TCP), matchFlag(synchronize, expr.CmpOpNeq)...)
		case "lose":
			action, err = parseChance(value, &expr.Counter{}, drop)
		case "reset":
			match = matchData()
			action, err = parseChance(value, turnIntoReset()...)
		case "redirect":
			action, err = parseRedirect(value)
		case "reject":
			action = rejectUnlessReset()
		default:
			err = fmt.Errorf("unknown option %q", word)
		}
		if err != nil {
			return nil, err
		}
		matches = append(matches, match...)
	}
	if action == nil {
		return nil, errors.New("it needs one of lose, reset, reject and redirect")
	}
	return []rule{{words[0], slices.Concat(matches, action)}}, nil
}

func parseAddress(option, value string) ([]expr.Any, error) {
	address := net.ParseIP(value).To4()
	if address == nil {
		return nil, fmt.Errorf("%q is not an IPv4 address", value)
	}
	end, isNegated := strings.CutPrefix(option, "not-")
	offset := map[string]uint32{"from": sourceAddress, "to": destinationAddress}[end]
	operator := expr.CmpOpEq
	if isNegated {
		operator = expr.CmpOpNeq
	}
	return append(matchMeta(expr.MetaKeyNFPROTO, expr.CmpOpEq, unix.NFPROTO_IPV4),
		&expr.Payload{DestRegister: register, Base: expr.PayloadBaseNetworkHeader, Offset: offset, Len: net.IPv4len},
		&expr.Cmp{Register: register, Op: operator, Data: address}), nil
}

func parsePort(option, value string) ([]expr.Any, error) {
	port, err := strconv.ParseUint(value, 10, 16)
	offset := map[string]uint32{"from-port": sourcePort, "to-port": destinationPort}[option]
	return matchPort(unix.IPPROTO_TCP, offset, uint16(port)), err
}

// parseChance applies an action to a percentage of the packets.
func parseChance(value string, action ...expr.Any) ([]expr.Any, error) {
	percent, err := strconv.ParseFloat(value, 64)
	if err != nil || !(percent >= 0 && percent <= 100) {
		return nil, fmt.Errorf("%q is not a percentage", value)
	}
	// Not every kernel has numgen, and a complete loss needs no random number.
	if percent == 100 {
		return action, nil
	}
	return append([]expr.Any{
		&expr.Numgen{Register: register, Type: unix.NFT_NG_RANDOM, Modulus: lossScale},
		&expr.Byteorder{SourceRegister: register, DestRegister: register, Op: expr.ByteorderHton, Len: 4, Size: 4},
		&expr.Cmp{Register: register, Op: expr.CmpOpLt, Data: binaryutil.BigEndian.PutUint32(uint32(math.Round(percent * lossScale / 100)))},
	}, action...), nil
}

func parseRedirect(value string) ([]expr.Any, error) {
	port, err := strconv.ParseUint(value, 10, 16)
	return []expr.Any{
		&expr.Immediate{Register: register, Data: binaryutil.BigEndian.PutUint16(uint16(port))},
		&expr.Counter{}, &expr.Redir{RegisterProtoMin: register},
	}, err
}

// The resets that close the connections must pass.
func rejectUnlessReset() []expr.Any {
	return append(matchFlag(reset, expr.CmpOpEq), &expr.Counter{}, rejectWithReset)
}

// The last packet of each write has the flag PSH.
func matchData() []expr.Any {
	return append(matchMeta(expr.MetaKeyL4PROTO, expr.CmpOpEq, unix.IPPROTO_TCP), matchFlag(push, expr.CmpOpNeq)...)
}

// matchFlag compares a flag of TCP with zero.
func matchFlag(flag byte, operator expr.CmpOp) []expr.Any {
	return []expr.Any{
		&expr.Payload{DestRegister: register, Base: expr.PayloadBaseTransportHeader, Offset: tcpFlags, Len: 1},
		&expr.Bitwise{SourceRegister: register, DestRegister: register, Len: 1, Mask: []byte{flag}, Xor: []byte{0}},
		&expr.Cmp{Register: register, Op: operator, Data: []byte{0}},
	}
}

// The receiver gets a reset instead of the data. "reject" would reset only the sender, and leave the receiver waiting.
func turnIntoReset() []expr.Any {
	// TCP computes its checksum only after this hook. The counter comes last, because a kernel can refuse the write.
	return []expr.Any{
		&expr.Immediate{Register: register, Data: []byte{reset | acknowledge}},
		&expr.Payload{OperationType: expr.PayloadWrite, SourceRegister: register, Base: expr.PayloadBaseTransportHeader, Offset: tcpFlags, Len: 1},
		&expr.Counter{},
	}
}

func matchPort(protocol byte, offset uint32, port uint16) []expr.Any {
	return append(matchMeta(expr.MetaKeyL4PROTO, expr.CmpOpEq, protocol),
		&expr.Payload{DestRegister: register, Base: expr.PayloadBaseTransportHeader, Offset: offset, Len: 2},
		&expr.Cmp{Register: register, Op: expr.CmpOpEq, Data: binaryutil.BigEndian.PutUint16(port)})
}

func matchMeta(key expr.MetaKey, operator expr.CmpOp, value ...byte) []expr.Any {
	return []expr.Any{&expr.Meta{Register: register, Key: key}, &expr.Cmp{Register: register, Op: operator, Data: value}}
}

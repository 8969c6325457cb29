package main

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math/rand"
	"reflect"
	"strings"
	"syscall"
	"testing"
)

// decode reads attributes independently of the code under test, and checks their lengths and padding.
func decode(t *testing.T, data []byte) (kinds []uint16, values [][]byte) {
	t.Helper()
	for len(data) > 0 {
		length := int(binary.LittleEndian.Uint16(data))
		padded := (length + 3) &^ 3
		if length < 4 || padded > len(data) {
			t.Fatalf("invalid attribute %x", data)
		}
		kinds, values = append(kinds, binary.LittleEndian.Uint16(data[2:])), append(values, data[4:length])
		data = data[padded:]
	}
	return kinds, values
}

// The attributes of each expression, in the order of their numbers in linux/netfilter/nf_tables.h. A * marks nested data.
var attributeNames = map[string][]string{
	"meta":      {"dreg", "key"},
	"cmp":       {"sreg", "op", "*data"},
	"payload":   {"dreg", "base", "offset", "len"},
	"numgen":    {"dreg", "modulus", "type"},
	"byteorder": {"sreg", "dreg", "op", "len", "size"},
	"bitwise":   {"sreg", "dreg", "len", "*mask", "*xor"},
	"immediate": {"dreg", "*data"},
	"reject":    {"type", "code"},
	"redir":     {"port-reg"},
}

// describe prints an expression, similar to `nft --debug=netlink`.
func describe(t *testing.T, expression []byte) string {
	_, parts := decode(t, expression)
	name := strings.TrimSuffix(string(parts[0]), "\x00")
	line := name
	kinds, values := decode(t, parts[1])
	for index, value := range values {
		label, shown := attributeNames[name][kinds[index]-1], hex.EncodeToString(value)
		if label[0] == '*' {
			innerKinds, inner := decode(t, value)
			label, shown = label[1:], hex.EncodeToString(inner[0])
			if innerKinds[0] == 2 {
				_, code := decode(t, inner[0])
				shown = fmt.Sprint("verdict:", binary.BigEndian.Uint32(code[0]))
			}
		} else if len(value) == 4 {
			shown = fmt.Sprint(binary.BigEndian.Uint32(value))
		}
		line += " " + label + "=" + shown
	}
	return line
}

func describeRule(t *testing.T, rule string) []string {
	t.Helper()
	messages, err := tableMessages(text("t"), []string{rule})
	if err != nil {
		t.Fatal(err)
	}
	last := messages[len(messages)-1]
	kinds, values := decode(t, last[20:])
	isRule := binary.LittleEndian.Uint16(last[4:]) == 0x0a06 && reflect.DeepEqual(kinds, []uint16{1, 2, 4})
	if !isRule || string(values[0]) != "t\x00" || string(values[1]) != strings.Fields(rule)[0]+"\x00" {
		t.Fatalf("%x is not a rule in this table and chain", last)
	}
	_, expressions := decode(t, values[2])
	var lines []string
	for _, each := range expressions {
		lines = append(lines, describe(t, each))
	}
	return lines
}

func TestEncodesRules(t *testing.T) {
	const (
		notLoopback = "cmp sreg=1 op=1 data=6c6f0000000000000000000000000000"
		incoming    = "meta dreg=1 key=6; " + notLoopback
		outgoing    = "meta dreg=1 key=7; " + notLoopback
		isIPv4      = "meta dreg=1 key=15; cmp sreg=1 op=0 data=02"
		isTCP       = "meta dreg=1 key=16; cmp sreg=1 op=0 data=06"
		random      = "numgen dreg=1 modulus=10000 type=1; byteorder sreg=1 dreg=1 op=1 len=4 size=4"
		drop        = "counter; immediate dreg=0 data=verdict:0"
	)
	for rule, want := range map[string][]string{
		"input lose=10 from=10.0.0.2 to-port=9092": {incoming,
			isIPv4, "payload dreg=1 base=1 offset=12 len=4; cmp sreg=1 op=0 data=0a000002",
			isTCP, "payload dreg=1 base=2 offset=2 len=2; cmp sreg=1 op=0 data=2384",
			random, "cmp sreg=1 op=2 data=000003e8", drop},
		"output lose=100 not-to=10.0.0.3": {outgoing,
			isIPv4, "payload dreg=1 base=1 offset=16 len=4; cmp sreg=1 op=1 data=0a000003",
			random, "cmp sreg=1 op=2 data=00002710", drop},
		// In floating point, 0.57 % of 10,000 is just below 57.
		"input lose=0.57": {incoming, random, "cmp sreg=1 op=2 data=00000039", drop},
		"output reject from-port=9092": {outgoing,
			isTCP, "payload dreg=1 base=2 offset=0 len=2; cmp sreg=1 op=0 data=2384",
			"payload dreg=1 base=2 offset=13 len=1; bitwise sreg=1 dreg=1 len=1 mask=04 xor=00; cmp sreg=1 op=0 data=00",
			"counter; reject type=1 code=00"},
		"arrival redirect=20001": {incoming, "immediate dreg=1 data=4e21; counter; redir port-reg=1"},
	} {
		if got, want := strings.Join(describeRule(t, rule), "; "), strings.Join(want, "; "); got != want {
			t.Errorf("%s\n got %s\nwant %s", rule, got, want)
		}
	}
}

func expectHex(t *testing.T, got []byte, want string) {
	t.Helper()
	if want = strings.ReplaceAll(want, " ", ""); hex.EncodeToString(got) != want {
		t.Errorf("\n got %x\nwant %s", got, want)
	}
}

func TestCreatesAnOwnedTableAndItsChains(t *testing.T) {
	messages, _ := tableMessages(text("t"), []string{"arrival redirect=1"})
	// The flags REQUEST, ACK, CREATE and APPEND; no sequence number or port; the family inet; the name of the table.
	const header = "050c 00000000 00000000 01000000 06000100 74000000"
	const filter = "0b000700 66696c74 65720000"
	for index, want := range []string{
		"24000000 000a" + header + "08000200 00000002",
		"48000000 030a" + header + "0a000300 696e7075 74000000 14000400 08000100 00000001 08000200 00000000" + filter,
		"48000000 030a" + header + "0b000300 6f757470 75740000 14000400 08000100 00000003 08000200 00000000" + filter,
		"44000000 030a" + header + "0c000300 61727269 76616c00 14000400 08000100 00000000 08000200 ffffff9c 08000700 6e617400",
	} {
		expectHex(t, messages[index], want)
	}
	if messages, _ := tableMessages(text("t"), []string{"input reject"}); len(messages) != 4 {
		t.Errorf("%d messages without a redirect: want a table, two chains and a rule", len(messages))
	}
}

func TestEncodesTheBeginAndEndOfABatch(t *testing.T) {
	expectHex(t, message(batchBegin), "14000000 1000 0100 00000000 00000000 0000000a")
	expectHex(t, message(batchEnd), "14000000 1100 0100 00000000 00000000 0000000a")
}

func TestRejectsInvalidRules(t *testing.T) {
	for _, rule := range []string{
		"", "input", "input to-port=9092", "input lose=some", "input reject to-port=65536", "input reject from=::1",
		"input reject from=broker", "arrival redirect=-1", "input reject quickly",
	} {
		if _, err := tableMessages(text("t"), []string{rule}); err == nil {
			t.Errorf("accepted %q", rule)
		}
	}
}

func TestReadsAcknowledgementsAndErrorsOfTheKernel(t *testing.T) {
	// Messages of the type NLMSG_ERROR with the codes 0 and -1, and one of another type.
	const ok, denied, other = "14000000020000000000000000000000" + "00000000", "14000000020000000000000000000000" + "ffffffff",
		"14000000060a00000000000000000000" + "01000000"
	response, _ := hex.DecodeString(ok + other + ok)
	if count, err := countAcknowledged(response); count != 2 || err != nil {
		t.Errorf("got %d and %v", count, err)
	}
	response, _ = hex.DecodeString(ok + denied)
	if _, err := countAcknowledged(response); err != syscall.EPERM {
		t.Errorf("got %v", err)
	}
}

func countedRule() []byte {
	const nested = syscall.NLA_F_NESTED
	bytes, packets := binary.BigEndian.AppendUint64(nil, 9000), binary.BigEndian.AppendUint64(nil, 6)
	counter := attribute(1|nested, attribute(1, text("counter")), attribute(2|nested, attribute(1, bytes), attribute(2, packets)))
	return append(attribute(1, text("t")), attribute(4|nested, load("meta", 6), counter)...)
}

func TestReadsThePacketsOfACounter(t *testing.T) {
	if packets := readCounter(countedRule()); packets != 6 {
		t.Errorf("got %d", packets)
	}
}

func TestFindSurvivesDamagedAttributes(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	for round := 0; round < 3000; round++ {
		data := countedRule()
		data[random.Intn(12)] = byte(random.Intn(256))
		data = data[:random.Intn(len(data)+1)]
		if found := find(4, data); len(found) > len(data)/4 {
			t.Fatalf("found %d attributes in %x", len(found), data)
		}
	}
}

package main

import (
	"errors"
	"fmt"
	"net"
	"os"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
)

func listTables(t *testing.T) []*nftables.Table {
	tables, err := (&nftables.Conn{}).ListTables()
	if err != nil {
		t.Fatal(err)
	}
	return tables
}

func TestRulesHitOnlyWhatTheyMatchAndCountIt(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	const server = "127.0.0.2:9092"
	servePongs(t, server)
	ask := func(expected string) string {
		if expected == "unreachable" {
			return pingOne(server, nil, 0, 200*time.Millisecond, time.Minute).Answer
		}
		return pingOne(server, nil, 0, time.Minute, time.Minute).Answer
	}
	held := hold(t, "input lose=100", "output reject")
	if answer := ask("bytes"); answer != "bytes" {
		t.Errorf("on the loopback interface: %s", answer)
	}
	held.connection.CloseLasting()

	renameLoopback(t)
	for rule, expected := range map[string]string{
		"input lose=100 to-port=9092":                  "unreachable",
		"output lose=100 from-port=9092":               "unreachable",
		"input lose=100 syn to-port=9092":              "unreachable",
		"input lose=100 to-port=9093":                  "bytes",
		"input lose=0":                                 "bytes",
		"input reject from=127.0.0.1 to=127.0.0.2":     "refused",
		"output reject to-port=9092":                   "refused",
		"input reject from=127.0.0.2 to-port=9092":     "bytes",
		"input reject not-from=127.0.0.1 to-port=9092": "bytes",
		"input reject not-to=127.0.0.3 to-port=9092":   "refused",
	} {
		held := hold(t, rule)
		answer := ask(expected)
		if lost, err := held.countLost(); answer != expected || (lost > 0) != (expected != "bytes") || err != nil {
			t.Errorf("%s: %s, %d packets lost, %v", rule, answer, lost, err)
		}
		held.connection.CloseLasting()
	}
}

func TestLosesAnAnswerAfterItsRequestHasArrived(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	renameLoopback(t)
	listener, _ := net.Listen("tcp", "127.0.0.2:5432")
	for rule, expected := range map[string]error{
		"output reset=100 from-port=5432": syscall.ECONNRESET,
		"output reject from-port=5432":    os.ErrDeadlineExceeded,
	} {
		client, _ := net.Dial("tcp", "127.0.0.2:5432")
		server, _ := listener.Accept()
		client.Write([]byte("commit"))
		server.Read(make([]byte, 6))
		held := hold(t, rule)
		server.Write([]byte("done"))
		client.SetReadDeadline(time.Now().Add(time.Second))
		if _, err := client.Read(make([]byte, 4)); !errors.Is(err, expected) {
			t.Errorf("%s: %v", rule, err)
		}
		held.connection.CloseLasting()
	}
}

func TestLosesTheGivenShareOfPackets(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	renameLoopback(t)
	held := hold(t, "output lose=25 to=127.0.0.2")
	socket, _ := net.ListenPacket("udp", "127.0.0.1:0")
	for range 4000 {
		socket.WriteTo([]byte{0}, &net.UDPAddr{IP: net.IPv4(127, 0, 0, 2), Port: 9})
	}
	// The bounds are seven standard deviations from 1000.
	if lost, err := held.countLost(); lost < 800 || lost > 1200 {
		t.Errorf("%d of 4000 packets lost, %v", lost, err)
	}
}

func TestOnlyAPartialLossNeedsRandomNumbers(t *testing.T) {
	for text, expected := range map[string]bool{"input lose=99.9": true, "input lose=100": false, "input reject": false, "dns lose": false} {
		rules, _ := parseRules([]string{text})
		isNumgen := func(each expr.Any) bool { _, is := each.(*expr.Numgen); return is }
		if slices.ContainsFunc(rules[0].expressions, isNumgen) != expected {
			t.Errorf("%s uses numgen: %v", text, !expected)
		}
	}
}

func TestRoundsAPercentage(t *testing.T) {
	// In floating point, 0.57 % of 10,000 is just below 57.
	expressions, _ := parseChance("0.57", drop)
	if limit := expressions[2].(*expr.Cmp).Data; !slices.Equal(limit, []byte{0, 0, 0, 57}) {
		t.Errorf("got %v", limit)
	}
}

func TestTableLastsExactlyAsLongAsItsConnection(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	other := &nftables.Conn{}
	other.AddTable(&nftables.Table{Family: nftables.TableFamilyINet, Name: "other"})
	other.Flush()
	holdUntilExit([]string{"arrival redirect=20001 to-port=9092"})
	for range 3 {
		runtime.GC()
		time.Sleep(10 * time.Millisecond)
	}
	if tables := listTables(t); len(tables) != 2 {
		t.Fatalf("%d tables after a garbage collection", len(tables))
	}
	heldUntilExit[0].connection.CloseLasting()
	if tables := listTables(t); len(tables) != 1 || tables[0].Name != "other" {
		t.Errorf("left: %v", tables)
	}
}

// If this test fails, AddTable can replace createOwnedTable.
func TestLibraryCannotCreateAnOwnedTable(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	connection, _ := nftables.New(nftables.AsLasting())
	connection.AddTable(&nftables.Table{Family: nftables.TableFamilyINet, Name: "owned", Flags: ownedTable})
	connection.Flush()
	connection.CloseLasting()
	if len(listTables(t)) == 0 {
		t.Error("the kernel removed the table with its connection")
	}
}

func TestAppliesManyRulesOrNone(t *testing.T) {
	if !inOwnNetwork(t) {
		return
	}
	var rules []string
	for port := range 250 {
		rules = append(rules, fmt.Sprintf("input reject from=10.0.0.2 to-port=%d", port))
	}
	// The kernel allows no redirect in a filter chain.
	if _, err := holdRules(append(rules, "input redirect=1")); err == nil || len(listTables(t)) > 0 {
		t.Fatalf("%v, and %d tables", err, len(listTables(t)))
	}
	held := hold(t, rules...)
	if applied, err := held.connection.GetRules(held.table, held.chains["input"]); len(applied) != len(rules) {
		t.Errorf("%d rules, %v", len(applied), err)
	}
}

func TestRejectsInvalidRules(t *testing.T) {
	for _, rule := range []string{
		"", "input", "input to-port=9092", "input lose=some", "input lose=101", "input lose=NaN", "input reject to-port=65536",
		"input reject from=::1", "input reject from=broker", "arrival redirect=-1", "input reject quickly", "forward reject",
	} {
		if _, err := parseRules([]string{rule}); err == nil {
			t.Errorf("accepted %q", rule)
		}
	}
}

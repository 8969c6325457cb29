// The parsers of bytes that come from outside this program. Go's resolver reads the DNS messages.
package main

import (
	"bytes"
	"context"
	"net"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/nftables/expr"
	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

func FuzzRule(f *testing.F) {
	for _, text := range []string{"input lose=0.5 from=10.0.0.2 to-port=9092", "output reject not-to=10.0.0.3", "arrival redirect=1", "dns reject"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if strings.Contains(text, "delay") {
			t.Skip("a delay opens a queue in the network of the test")
		}
		rules, _ := parseRules([]string{text})
		for _, each := range rules {
			if _, isKnown := chains[each.chain]; !isKnown {
				t.Errorf("unknown chain %q", each.chain)
			}
			for _, expression := range each.expressions {
				if _, err := expr.Marshal(unix.NFPROTO_INET, expression); err != nil {
					t.Error(err)
				}
			}
		}
	})
}

func FuzzQueuedPacket(f *testing.F) {
	f.Add(netfilterMessage(queuedPacket, 0, 1, netlink.Attribute{Type: packetHeader, Data: []byte{0, 0, 0, 7, 8, 0, 1}}).Data)
	f.Fuzz(func(t *testing.T, data []byte) {
		id := readPacketID(netlink.Message{Header: netlink.Header{Type: queuedPacket}, Data: data})
		if id != nil && (len(id) != 4 || !bytes.Contains(data, id)) {
			t.Errorf("got %x", id)
		}
	})
}

func FuzzSegment(f *testing.F) {
	f.Add([]byte{2: 0x23, 3: 0x84, tcpFlags: 0x02, 19: 0})
	f.Fuzz(func(t *testing.T, segment []byte) {
		isDial := len(segment) > 13 && segment[13]&0x02 != 0 && segment[13]&0x10 == 0
		if port := readDialedPort(segment); (port != "") != isDial {
			t.Errorf("got %q", port)
		}
	})
}

func FuzzThreadState(f *testing.F) {
	f.Add("java) t (")
	f.Fuzz(func(t *testing.T, name string) {
		isRunning(name)
		if !isRunning("7 ("+name+") S 1 7") || isRunning("7 ("+name+") t 1 7") {
			t.Error("the name of the thread hides its state")
		}
	})
}

func FuzzNameOfClient(f *testing.F) {
	f.Add("shop-api-1.shop_default.")
	mark := newMarker("shop", "worker", func(_ context.Context, name string) ([]string, error) { return []string{name}, nil })
	f.Fuzz(func(t *testing.T, name string) {
		// DNS has no longer names.
		if got := mark(name[:min(len(name), 255)]); int(got[0]) != len(got)-1 {
			t.Errorf("got %q", got)
		}
	})
}

func FuzzPingAnswer(f *testing.F) {
	f.Add([]byte("imok\xff"), uint8(1))
	f.Add([]byte("\u20ac"), uint8(255))
	f.Fuzz(func(t *testing.T, part []byte, count uint8) {
		answer := bytes.Repeat(part, 4*int(count))
		client, server := net.Pipe()
		go func() {
			server.Read(make([]byte, 4))
			server.Write(answer)
			server.Close()
		}()
		var found reading
		found.exchange(client, []byte("ruok"), time.Now(), time.Minute, time.Minute)
		isTextValid := len(found.Text) <= textLimit && utf8.ValidString(found.Text)
		if found.Bytes != len(answer) || (found.Answer == "bytes") != (len(answer) > 0) || !isTextValid {
			t.Errorf("got %+v", found)
		}
	})
}

func FuzzInputLines(f *testing.F) {
	f.Add("\n{}\n\nrest")
	f.Fuzz(func(t *testing.T, text string) {
		var expected, got strings.Builder
		for line := range strings.Lines(text) {
			if line != "\n" && strings.HasSuffix(line, "\n") {
				expected.WriteString(line)
			}
		}
		if forwardUntilSilent(strings.NewReader(text), &got, 5*time.Second); got.String() != expected.String() {
			t.Errorf("got %q", got.String())
		}
	})
}

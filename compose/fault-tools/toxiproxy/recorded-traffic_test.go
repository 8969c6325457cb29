// Replays the traffic of real client libraries through the tap, and compares its events with the stored ones.
//
// Each recording has one broker of Kafka 4.4.0, and two instances of a service like those in test/live/libraries/services.
// The first instance begins at an offset that is out of range, and writes compressed batches. The second one joins the
// group, and uses transactions if its library has them. Then the broker restarts, the second instance stops, and the
// broker rejects a record that is too large. "java-consumer" has group.protocol=consumer, and "librdkafka" logs in with
// SASL. "java-streams-share" is one process with a streams group and a share group.
//
// testdata/NAME.traffic.gz is a sequence of steps, in the order in which a proxy saw them. A step has a kind (1 byte),
// the number of its connection (2 bytes), the length of its data (4 bytes), and the data. Numbers are big-endian.
//
// testdata/NAME.events.gz has a line for each event: the number of the step that caused it, and its JSON. To rewrite these
// files after an intended change, run `go test -run TestTapReadsRecordedTraffic -update`, and review them with zdiff.
package main

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

var isUpdatingEvents = flag.Bool("update", false, "rewrite the stored events of the recorded traffic")

// The kinds of steps.
const (
	stepAccepted, stepConnected        = 'a', 'c'
	stepRequests, stepResponses        = '>', '<'
	stepClientClosed, stepBrokerClosed = 'g', 'x'
)

// What happened in the recordings. -update does not accept events in which one of these is missing.
var (
	ofEveryService = []event{
		{"kind": "wire-connections", "failed": 1},
		{"kind": "wire-told", "about": "group", "broker": 1},
		{"kind": "wire-offset", "source": "orders-0", "offset": 1},
		{"kind": "wire-fetch", "source": "orders-0", "offset": 2},
		{"kind": "wire-commit", "source": "orders-0", "outcome": 0},
		{"kind": "wire-generation", "generation": 2},
		{"kind": "wire-requests", "api": 0, "outcome": 0, "topics": []string{"invoices"}},
		{"kind": "wire-requests", "api": 0, "outcome": 10}, // Produce: MESSAGE_TOO_LARGE
		{"kind": "wire-requests", "api": 2, "outcome": 0},  // ListOffsets
	}
	ofClassicGroup = []event{
		{"kind": "wire-client", "groupProtocol": "classic"},
		{"kind": "wire-requests", "api": 12, "outcome": 27}, // Heartbeat: REBALANCE_IN_PROGRESS
		{"kind": "wire-requests", "api": 13, "outcome": 0},  // LeaveGroup
	}
	ofTransactions = []event{
		{"kind": "wire-client", "isIdempotent": true, "acks": -1},
		{"kind": "wire-told", "about": "transaction", "broker": 1},
		{"kind": "wire-commit", "isTransactional": true, "outcome": 0},
		{"kind": "wire-requests", "api": 26, "outcome": 0}, // EndTxn
	}
	// sarama and kafka-go look up the valid offsets before they fetch.
	outOfRange      = []event{{"kind": "wire-requests", "api": 1, "outcome": 1}}
	newProducer     = []event{{"kind": "wire-producers", "created": 1}}
	ofMostLibraries = [][]event{ofEveryService, ofClassicGroup, ofTransactions, outOfRange, newProducer}
)

var recordings = map[string][][]event{
	"java":          ofMostLibraries,
	"spring":        ofMostLibraries,
	"librdkafka":    ofMostLibraries,
	"kafkajs":       ofMostLibraries,
	"platformatic":  ofMostLibraries,
	"kafka-python":  ofMostLibraries,
	"aiokafka":      ofMostLibraries,
	"sarama":        {ofEveryService, ofClassicGroup, ofTransactions, newProducer},
	"franz-go":      ofMostLibraries,
	"kafka-go":      {ofEveryService, ofClassicGroup, {{"kind": "wire-client", "acks": 0, "isIdempotent": false}}},
	"java-consumer": {ofEveryService, ofTransactions, outOfRange, {{"groupProtocol": "consumer", "isStaticMember": true}}},
	"java-streams-share": {ofTransactions, {
		{"kind": "wire-client", "groupProtocol": "streams"},
		{"kind": "wire-client", "groupProtocol": "share"},
		{"kind": "wire-requests", "api": 78, "outcome": 0}, // ShareFetch
	}},
}

func TestTapReadsRecordedTraffic(t *testing.T) {
	for name, required := range recordings {
		t.Run(name, func(t *testing.T) {
			lines := replayTraffic(readGzip("testdata/" + name + ".traffic.gz"))
			for _, events := range required {
				for _, wanted := range events {
					if findLine(lines, wanted) == "" {
						t.Errorf("no event has %v", wanted)
					}
				}
			}
			if line := findLine(lines, event{"kind": "wire-gap"}); line != "" {
				t.Errorf("the tap could not read a message: %s", line)
			}
			path := "testdata/" + name + ".events.gz"
			if *isUpdatingEvents && !t.Failed() {
				writeGzip(t, path, strings.Join(lines, "\n")+"\n")
			}
			expectSameLines(t, lines, strings.Split(strings.TrimSpace(string(readGzip(path))), "\n"))
		})
	}
}

// replayTraffic takes the events after each step, so that a later message cannot hide what the tap read in an earlier one.
func replayTraffic(traffic []byte) (lines []string) {
	const headerLength = 7
	e, talks := newEvidence(), map[uint16]*conversation{}
	step := 0
	for ; len(traffic) > 0; step++ {
		kind, id := traffic[0], binary.BigEndian.Uint16(traffic[1:])
		end := headerLength + binary.BigEndian.Uint32(traffic[3:])
		data := traffic[headerLength:end]
		traffic = traffic[end:]
		e.began = time.Now().Add(-time.Duration(step) * stepDuration)
		switch kind {
		case stepAccepted:
			talks[id] = e.accept("kafka-1", "")
		case stepConnected:
			talks[id].connect()
		case stepRequests:
			talks[id].addRequests(data)
		case stepResponses:
			talks[id].addResponses(data)
		case stepClientClosed:
			talks[id].end(gaveUp)
		case stepBrokerClosed:
			talks[id].end(closed)
		}
		lines = append(lines, formatEvents(step, e.take("poll").Events)...)
	}
	return append(lines, formatEvents(step, e.take("end").Events)...)
}

// The clock of the tap jumps by this much before each step, so the real time that a step takes is lost in the rounding.
const stepDuration = time.Hour

// formatEvents replaces each time by the number of steps that have passed since then.
func formatEvents(step int, events []event) (lines []string) {
	for _, each := range events {
		fields := event{}
		for name, value := range each {
			if before, ok := strings.CutSuffix(name, "Ns"); ok {
				name, value = before+"StepsAgo", step-int(value.(int64)/int64(stepDuration))
			}
			fields[name] = value
		}
		lines = append(lines, fmt.Sprintf("%d %s", step, must(json.Marshal(fields))))
	}
	slices.Sort(lines)
	return lines
}

// findLine returns the first line whose event has all the wanted fields, or an empty string.
func findLine(lines []string, wanted event) string {
	var fields []string
	for name, value := range wanted {
		fields = append(fields, fmt.Sprintf("%q:%s", name, must(json.Marshal(value))))
	}
	for _, line := range lines {
		hasAll := true
		for _, field := range fields {
			hasAll = hasAll && (strings.Contains(line, field+",") || strings.HasSuffix(line, field+"}"))
		}
		if hasAll {
			return line
		}
	}
	return ""
}

func expectSameLines(t *testing.T, lines, stored []string) {
	t.Helper()
	for index := range min(len(lines), len(stored)) {
		if lines[index] != stored[index] {
			t.Fatalf("event %d is the first that differs\nread:   %s\nstored: %s", index+1, lines[index], stored[index])
		}
	}
	if len(lines) != len(stored) {
		t.Fatalf("the tap reported %d events, but %d are stored", len(lines), len(stored))
	}
}

func readGzip(path string) []byte {
	return must(io.ReadAll(must(gzip.NewReader(bytes.NewReader(must(os.ReadFile(path)))))))
}

func writeGzip(t *testing.T, path, text string) {
	var compressed bytes.Buffer
	zipper := must(gzip.NewWriterLevel(&compressed, gzip.BestCompression))
	must(io.WriteString(zipper, text))
	zipper.Close()
	if err := os.WriteFile(path, compressed.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

package main

import (
	"bytes"
	"math/rand"
	"testing"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

func seedFrames() (frames [][]byte) {
	for _, s := range schemas {
		for version := s.oldest; version <= s.newest; version++ {
			frames = append(frames, s.frame(version))
		}
	}
	return append(frames, tlsHello)
}

// checkBytes sends any bytes through the parser and both toxics, in chunks of the given size.
func checkBytes(t *testing.T, data []byte, chunkSize uint8) {
	if q, found := readRequest(data); found == whole {
		if !bytes.HasPrefix(data, q.frame) || !bytes.HasSuffix(q.frame, q.rest) {
			t.Fatalf("read %+v from %x", q, data)
		}
		q.expectsResponse()
		for _, only := range []string{"idempotent", "leader-epoch", "member"} {
			errorCase{Only: only}.fits(q)
		}
		failAfterAppend(q.api, q.version, q.rest, code)
		if response := refuse(q, code); len(response) > 100+14*len(data) {
			t.Fatalf("a response of %d bytes to %x", len(response), data)
		}
	}
	(&idleToxic{Spared: "app"}).isSpared(data)
	if name, err := readMark(bytes.NewReader(data)); err == nil && name != string(data[1:1+int(data[0])]) {
		t.Fatalf("read the mark %q from %x", name, data)
	}
	// The rule selects nothing, so every byte must arrive.
	r, requests, responses := connect(t, `"apis": [], "do": "error"`)
	// Responses are searched only while one is expected. This id does not have the prefix, so it is never found.
	expectations.Store(uint32(0), &expected{hit: &hit{rule: r}})
	waiting.Add(1)
	defer takeExpected(0)
	for _, p := range []*pipe{requests, responses} {
		for rest := bytes.NewBuffer(data); rest.Len() > 0; {
			p.write(rest.Next(1 + int(chunkSize)))
			for len(p.output) > 0 {
				p.receive()
			}
		}
	}
	requests.heal()
	requests.expect(data)
	responses.expect(data)
	close(responses.input)
	responses.expectClosed()
}

// The seed is fixed, so every run tries the same inputs.
func TestSurvivesDamagedFrames(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	frames := seedFrames()
	extremes := [][]byte{{0}, {0xff}, {0x7f, 0xff, 0xff, 0xff}, {0x80, 0, 0, 0}, bytes.Repeat([]byte{0xff}, 11)}
	for range 3000 {
		data := join(frames[random.Intn(len(frames))], frames[random.Intn(len(frames))])
		for changes := 1 + random.Intn(3); changes > 0; changes-- {
			switch at := random.Intn(len(data)); random.Intn(4) {
			case 0:
				data = data[:at+1]
			case 1:
				data[at] = byte(random.Intn(256))
			default:
				copy(data[at:], extremes[random.Intn(len(extremes))])
			}
		}
		checkBytes(t, data, uint8(random.Intn(100)))
	}
}

// `go test` runs only the seeds. To search for new inputs: go test -fuzz FuzzFrames -fuzztime 30s
func FuzzFrames(f *testing.F) {
	for _, frame := range seedFrames() {
		f.Add(frame, uint8(20))
	}
	f.Fuzz(func(t *testing.T, data []byte, chunkSize uint8) {
		// A larger input could fill the output channel of a pipe.
		if len(data) <= 4096 {
			checkBytes(t, data, chunkSize)
		}
	})
}

func FuzzTap(f *testing.F) {
	for _, each := range exchanges {
		for version := range each.newest + 1 {
			d := dialogue{version: version, isFlexible: version >= each.flexibleSince}
			f.Add(uint8(each.api), uint8(version), d.encode(each.request), d.encode(each.response))
		}
	}
	f.Add(uint8(kmsg.ApiVersions), uint8(3), afterTags(fields{"sarama", "1.0"}, 3), []byte{})
	f.Add(uint8(kmsg.SASLHandshake), uint8(0), classic("PLAIN"), classic(int16(0)))
	f.Fuzz(func(t *testing.T, api, version uint8, requestBody, responseBody []byte) {
		request, response := requestFrame(int16(api), int16(version), 7, "app", requestBody), responseFrame(7, string(responseBody))
		d := newDialogue()
		// addRequests and addResponses would hide a panic.
		d.readRequest(request)
		d.readResponse(response)
		d.addRequests(join(request, requestBody))
		d.addResponses(join(response, responseBody))
		if d.end(closed); d.heldBytes != 0 || d.openWrites != 0 {
			t.Fatalf("%d bytes and %d writes are still held", d.heldBytes, d.openWrites)
		}
	})
}

// The limit of decode holds only if countRecordBytes finds the same records as kmsg.
func FuzzRecordBytes(f *testing.F) {
	for version := range int16(19) {
		f.Add(uint8(version), encode(writeOf(1), version, version >= 9))
		f.Add(uint8(version), encode(fetched, version, version >= 12))
		f.Add(uint8(version), encode(shareFetched(blob(secret)), version, true))
	}
	f.Fuzz(func(t *testing.T, version uint8, data []byte) {
		for _, each := range []body{new(kmsg.ProduceRequest), new(kmsg.FetchResponse), new(kmsg.ShareFetchResponse)} {
			each.SetVersion(int16(version) % (each.MaxVersion() + 1))
			counted := countRecordBytes(each, scanner{kbin.Reader{Src: data}, each.IsFlexible()})
			if each.ReadFrom(data) == nil && counted != sumRecordBytes(each) {
				t.Fatalf("counted %d bytes in %+v", counted, each)
			}
		}
	})
}

func sumRecordBytes(decoded body) (total int) {
	switch b := decoded.(type) {
	case *kmsg.ProduceRequest:
		for _, t := range b.Topics {
			for _, p := range t.Partitions {
				total += len(p.Records)
			}
		}
	case *kmsg.FetchResponse:
		for _, t := range b.Topics {
			for _, p := range t.Partitions {
				total += len(p.RecordBatches)
			}
		}
	case *kmsg.ShareFetchResponse:
		for _, t := range b.Topics {
			for _, p := range t.Partitions {
				total += len(p.Records)
			}
		}
	}
	return total
}

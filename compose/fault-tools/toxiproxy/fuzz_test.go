package main

import (
	"bytes"
	"math/rand"
	"testing"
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
		if response := refuse(q, code); len(response) > 100+14*len(data) {
			t.Fatalf("a response of %d bytes to %x", len(response), data)
		}
	}
	// The rule selects nothing, so every byte must arrive.
	_, requests, responses := connect(t, `"apis": [], "do": "error"`)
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
	for round := 0; round < 3000; round++ {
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

package main

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"sync"
	"sync/atomic"
	"time"

	"github.com/Shopify/toxiproxy/v2/toxics"
)

// A toxic sees only one direction, and only the correlation id links a response to its request. So requestToxic gives a
// request a random id, and responseToxic recognizes the response by that id. This toxic is never removed from its link,
// because a response can arrive after its fault is healed.
type responseToxic struct{}

type expected struct {
	*hit
	// The client's own correlation id.
	id           uint32
	api, version int16
	replacement  []byte
}

var (
	expectations sync.Map
	waiting      atomic.Int32
)

// All ids begin with this byte. Clients count from 0, so their ids never do.
const idPrefix = 0xca

// The connection of a request can be closed before the response arrives.
const expectedFor = 2 * time.Minute

func expect(answer *expected) uint32 {
	bytes := []byte{idPrefix, 0, 0, 0}
	rand.Read(bytes[1:])
	id := binary.BigEndian.Uint32(bytes)
	if _, isTaken := expectations.LoadOrStore(id, answer); isTaken {
		return expect(answer)
	}
	waiting.Add(1)
	time.AfterFunc(expectedFor+answer.rule.delay(), func() { takeExpected(id) })
	return id
}

func isExpected(id uint32) bool {
	_, found := expectations.Load(id)
	return found
}

func takeExpected(id uint32) *expected {
	answer, found := expectations.LoadAndDelete(id)
	if !found {
		return nil
	}
	waiting.Add(-1)
	return answer.(*expected)
}

// findResponse searches for the id instead of following frame sizes, because the toxic can be added in the middle of a response.
// It misses a response whose first 8 bytes are split across two chunks.
func findResponse(data []byte) (start int, answer *expected) {
	for at := 4; at+4 <= len(data) && waiting.Load() > 0; at++ {
		next := bytes.IndexByte(data[at:len(data)-3], idPrefix)
		if next < 0 {
			break
		}
		at += next
		if size := binary.BigEndian.Uint32(data[at-4:]); size < 4 || size > largestFrame {
			continue
		}
		if answer := takeExpected(binary.BigEndian.Uint32(data[at:])); answer != nil {
			return at - 4, answer
		}
	}
	return len(data), nil
}

type responseState struct {
	unread []byte
	// How many more bytes of a response must be dropped.
	skipped int
	// Set while unread begins with a response that is changed as soon as it is complete.
	edited *expected
	// Set while a response is delayed, or the connection hangs.
	held   *expected
	until  time.Time
	isHung bool
}

func (t *responseToxic) NewState() any { return new(responseState) }

func (t *responseToxic) Pipe(stub *toxics.ToxicStub) {
	s := stub.State.(*responseState)
	for t.forward(stub, s) {
		input := stub.Input
		var due <-chan time.Time
		var healed <-chan struct{}
		if s.held != nil {
			healed = s.held.rule.ended
		}
		if s.held != nil && !s.isHung {
			input, due = nil, time.After(time.Until(s.until))
		}
		select {
		case <-stub.Interrupt:
			return
		case <-due:
			s.held.done()
			s.held = nil
		case <-healed:
			s.held = nil
		case chunk := <-input:
			if chunk == nil {
				stub.Close()
				return
			}
			if !s.isHung {
				s.unread = append(s.unread, chunk.Data...)
			}
		}
	}
	stub.Close()
}

// forward returns false if the connection is to be closed.
func (t *responseToxic) forward(stub *toxics.ToxicStub, s *responseState) bool {
	for s.held == nil && len(s.unread) > 0 {
		if s.skipped > 0 {
			count := min(s.skipped, len(s.unread))
			s.skipped, s.unread = s.skipped-count, s.unread[count:]
			continue
		}
		if s.edited != nil {
			length := 4 + int(binary.BigEndian.Uint32(s.unread))
			if len(s.unread) < length {
				break
			}
			sendFailedAppend(stub, s.edited, s.unread[8:length])
			s.edited, s.unread = nil, s.unread[length:]
			continue
		}
		start, answer := findResponse(s.unread)
		send(stub, s.unread[:start])
		s.unread = s.unread[start:]
		if answer != nil {
			t.apply(stub, s, answer)
		}
	}
	// Responses are ordered, so none can follow a lost one.
	return !s.isHung || s.held != nil
}

func (t *responseToxic) apply(stub *toxics.ToxicStub, s *responseState, answer *expected) {
	r := answer.rule
	length := 4 + int(binary.BigEndian.Uint32(s.unread))
	switch r.Do {
	case "lose-answer":
		s.isHung, s.unread = true, nil
		if r.Hangs {
			s.held = answer
		}
		answer.done()
	case "delay-answer":
		s.unread = withResponseID(s.unread, answer.id)
		s.held, s.until = answer, time.Now().Add(r.delay())
	case "repeat-request":
		s.skipped = length
	default:
		if r.ErrorCases[answer.api].Effect == "appended" {
			s.edited = answer
			return
		}
		s.skipped = length
		send(stub, frameResponse(answer.id, answer.replacement))
		answer.done()
	}
}

func sendFailedAppend(stub *toxics.ToxicStub, answer *expected, content []byte) {
	if failed := failAfterAppend(answer.api, answer.version, content, answer.rule.Error); failed != nil {
		content = failed
		answer.done()
	} else {
		answer.cancel()
	}
	send(stub, frameResponse(answer.id, content))
}

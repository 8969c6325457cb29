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

// A toxic sees one direction, and an answer has nothing but the correlation id of its request. So requestToxic gives a
// request a random id, and answersToxic recognizes the answer by it. It stays on its link, because an answer can
// outlive its fault.
type answersToxic struct{}

type expected struct {
	rule *rule
	// The client's own correlation id.
	id          uint32
	replacement []byte
	done        func()
}

var (
	expectations sync.Map
	waiting      atomic.Int32
)

// All ids begin with this byte. Clients count from 0, so their ids never do.
const idPrefix = 0xca

// The connection of a request can end before its answer.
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

// findAnswer searches, and does not count lengths, because the toxic can be added in the middle of an answer.
func findAnswer(data []byte) (start int, answer *expected) {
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

type answersState struct {
	unread []byte
	// The bytes of an answer that are still to be left out.
	skipped int
	// While an answer is late, or the connection hangs.
	held   *expected
	until  time.Time
	isHung bool
}

func (t *answersToxic) NewState() any { return new(answersState) }

func (t *answersToxic) Pipe(stub *toxics.ToxicStub) {
	s := stub.State.(*answersState)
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
func (t *answersToxic) forward(stub *toxics.ToxicStub, s *answersState) bool {
	for s.held == nil && len(s.unread) > 0 {
		if s.skipped > 0 {
			count := s.skipped
			if count > len(s.unread) {
				count = len(s.unread)
			}
			s.skipped, s.unread = s.skipped-count, s.unread[count:]
			continue
		}
		start, answer := findAnswer(s.unread)
		send(stub, s.unread[:start])
		s.unread = s.unread[start:]
		if answer != nil {
			t.apply(stub, s, answer)
		}
	}
	// Answers have an order, so none can follow one that is lost.
	return !s.isHung || s.held != nil
}

func (t *answersToxic) apply(stub *toxics.ToxicStub, s *answersState, answer *expected) {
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
		s.unread = withAnswerID(s.unread, answer.id)
		s.held, s.until = answer, time.Now().Add(r.delay())
	case "repeat-request":
		s.skipped = length
	default:
		s.skipped = length
		send(stub, frameAnswer(answer.id, answer.replacement))
		answer.done()
	}
}

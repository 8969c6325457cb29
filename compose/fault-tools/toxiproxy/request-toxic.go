package main

import (
	"time"

	"github.com/Shopify/toxiproxy/v2/stream"
	"github.com/Shopify/toxiproxy/v2/toxics"
)

// requestToxic reads the requests of a connection, and applies a rule to them. Its attributes are the settings of the
// rule when it is added, and the report of the rule when it is read.
type requestToxic struct{ rule *rule }

func (t *requestToxic) UnmarshalJSON(data []byte) (err error) {
	t.rule, err = findRule(data)
	return err
}

func (t *requestToxic) MarshalJSON() ([]byte, error) { return t.rule.report() }

// Toxiproxy interrupts a toxic whenever its neighbour changes, so all progress is kept here.
type requestState struct {
	unread []byte
	// Whether unread is known to begin with a request. A toxic can be added in the middle of one.
	isAtFrameStart bool
	// A delayed request blocks the requests behind it. Copies of repeated requests do not.
	late     *delivery
	copies   []delivery
	isHung   bool
	hasEnded bool
}

type delivery struct {
	data []byte
	at   time.Time
	done func()
}

func (t *requestToxic) NewState() any { return new(requestState) }

func (t *requestToxic) Pipe(stub *toxics.ToxicStub) {
	s := stub.State.(*requestState)
	for {
		if !t.forward(stub, s) {
			stub.Close()
			return
		}
		input, next := stub.Input, s.late
		if next != nil || s.hasEnded {
			input = nil
		}
		if next == nil && len(s.copies) > 0 {
			next = &s.copies[0]
		}
		var due <-chan time.Time
		if next != nil {
			due = time.After(time.Until(next.at))
		} else if s.hasEnded {
			stub.Close()
			return
		}
		select {
		case <-stub.Interrupt:
			return
		case <-due:
			send(stub, next.data)
			next.done()
			if s.late != nil {
				s.late = nil
			} else {
				s.copies = s.copies[1:]
			}
		case chunk := <-input:
			// A request that is on its way still arrives after its client has left.
			s.hasEnded = chunk == nil
			if chunk != nil && !s.isHung {
				s.unread = append(s.unread, chunk.Data...)
			}
		}
	}
}

// forward handles the complete requests that are unread. It returns false if the connection is to be closed.
func (t *requestToxic) forward(stub *toxics.ToxicStub, s *requestState) bool {
	for len(s.unread) > 0 && s.late == nil {
		q, found := readRequest(s.unread)
		if found == incomplete || found == tooShort && s.isAtFrameStart {
			return true
		}
		s.isAtFrameStart = found == whole
		if found != whole {
			send(stub, s.unread)
			s.unread = nil
			return true
		}
		s.unread = s.unread[len(q.frame):]
		if !t.apply(stub, s, q) {
			return false
		}
	}
	return true
}

func (t *requestToxic) apply(stub *toxics.ToxicStub, s *requestState, q request) bool {
	r := t.rule
	var taken *hit
	if !isExpected(q.id) {
		taken = r.take(q)
	}
	if taken == nil {
		send(stub, q.frame)
		return true
	}
	answer := &expected{hit: taken, id: q.id, api: q.api, version: q.version}
	switch r.Do {
	case "lose-request":
		taken.done()
		s.isHung, s.unread = true, nil
		return r.Hangs
	case "delay-request":
		s.late = &delivery{q.frame, time.Now().Add(r.delay()), taken.done}
	case "repeat-request":
		send(stub, q.frame)
		s.copies = append(s.copies, delivery{withID(q.frame, expect(answer)), time.Now().Add(r.delay()), taken.done})
	case "error":
		answer.replacement = refuse(q, r.Error)
		send(stub, withID(r.ErrorCases[q.api].chooseForwarded(q), expect(answer)))
	case "old-answer":
		answer.replacement = r.StoredAnswers[q.version]
		send(stub, withID(harmlessRequest, expect(answer)))
	default:
		send(stub, withID(q.frame, expect(answer)))
	}
	return true
}

// Cleanup is called for each connection when the fault is healed.
func (t *requestToxic) Cleanup(stub *toxics.ToxicStub) {
	t.rule.end()
	s := stub.State.(*requestState)
	if s.late != nil {
		send(stub, s.late.data)
	}
	send(stub, s.unread)
	if s.isHung || s.hasEnded {
		stub.Close()
	}
}

// A broker that reads nothing must not block Toxiproxy's API forever.
const sendTimeout = time.Minute

func send(stub *toxics.ToxicStub, data []byte) {
	if len(data) > 0 && !stub.Closed() && stub.WriteOutput(&stream.StreamChunk{Data: data, Timestamp: time.Now()}, sendTimeout) != nil {
		stub.Close()
	}
}

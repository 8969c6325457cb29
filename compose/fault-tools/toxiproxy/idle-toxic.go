// The toxic "idle" forgets a connection on which the client has sent nothing for a time, like a load balancer or a NAT
// gateway. It drops all later requests, and tells neither side.
package main

import (
	"regexp"
	"time"

	"github.com/Shopify/toxiproxy/v2/toxics"
)

type idleToxic struct {
	IdleMs int64 `json:"idleMs"`
	// A regular expression for the client ids whose connections are never forgotten.
	Spared string `json:"spared"`
}

type idleState struct {
	lastUsed    time.Time
	isForgotten bool
}

func (t *idleToxic) NewState() any {
	return &idleState{lastUsed: time.Now()}
}

func (t *idleToxic) Pipe(stub *toxics.ToxicStub) {
	state := stub.State.(*idleState)
	for {
		select {
		case <-stub.Interrupt:
			return
		case chunk := <-stub.Input:
			if chunk == nil {
				stub.Close()
				return
			}
			if time.Since(state.lastUsed).Milliseconds() >= t.IdleMs && !t.isSpared(chunk.Data) {
				state.isForgotten = true
			}
			if !state.isForgotten {
				stub.Output <- chunk
				state.lastUsed = time.Now()
			}
		}
	}
}

// The first bytes after a pause are the start of a request. Its header is enough.
func (t *idleToxic) isSpared(data []byte) bool {
	q, found := readRequest(data)
	if t.Spared == "" || (found != whole && found != incomplete) {
		return false
	}
	isMatch, _ := regexp.MatchString(t.Spared, q.client)
	return isMatch
}

// A connection that has lost bytes cannot be used again.
func (t *idleToxic) Cleanup(stub *toxics.ToxicStub) {
	if stub.State.(*idleState).isForgotten {
		stub.Close()
	}
}

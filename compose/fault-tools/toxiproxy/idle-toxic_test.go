package main

import (
	"testing"
	"time"
)

func newIdlePipe(t *testing.T) *pipe {
	return newPipe(t, &idleToxic{IdleMs: time.Hour.Milliseconds(), Spared: "^own$"})
}

// writeAfter sends data as if the connection had been idle for this time.
func (p *pipe) writeAfter(pause time.Duration, data []byte) {
	p.interrupt()
	state := p.stub.State.(*idleState)
	state.lastUsed = state.lastUsed.Add(-pause)
	p.start()
	p.write(data)
}

func apiVersionsOf(client string) []byte {
	return append([]byte{0, 0, 0, byte(10 + len(client)), 0, 18, 0, 0, 0, 0, 0, 1, 0, byte(len(client))}, client...)
}

func TestBusyConnectionOutlivesTheIdleTimeAndTheHealing(t *testing.T) {
	p := newIdlePipe(t)
	for range 3 {
		p.writeAfter(40*time.Minute, harmlessRequest)
		p.expect(harmlessRequest)
	}
	p.heal()
	if p.stub.Closed() {
		t.Error("the healing closed the connection")
	}
}

func TestIdleConnectionIsSilentUntilTheHealingClosesIt(t *testing.T) {
	for _, data := range [][]byte{harmlessRequest, apiVersionsOf("app"), {0x17, 3, 3}} {
		p := newIdlePipe(t)
		p.writeAfter(time.Hour, data)
		p.write(data)
		p.expectSilence()
		p.heal()
		p.expectClosed()
	}
}

func TestIdleConnectionOfASparedClientStillWorks(t *testing.T) {
	p := newIdlePipe(t)
	p.writeAfter(time.Hour, apiVersionsOf("own"))
	p.expect(apiVersionsOf("own"))
}

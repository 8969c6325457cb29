// The toxic "capacity" limits the total rate of many connections, like the network card of a machine. Toxiproxy's own
// "bandwidth" limits each connection by itself.
package main

import (
	"sync"
	"time"

	"github.com/Shopify/toxiproxy/v2/toxics"
)

type capacityToxic struct {
	// All toxics with the same name of a wire share the rate.
	Wire           string `json:"wire"`
	BytesPerSecond int64  `json:"bytesPerSecond"`
}

// A wire that was idle may catch up on this much time. A follower receives nothing while it appends what it has fetched, and a
// busy machine wakes up late. Without the slack, those pauses would make the rate depend on the test machine.
const wireSlack = 250 * time.Millisecond

// A wire carries chunks in the order of their arrival. Each connection has one chunk waiting, so all get an equal share.
type wire struct {
	sync.Mutex
	freeAt time.Time
}

var wires sync.Map

// reserve returns the time at which the wire has carried these bytes.
func (w *wire) reserve(bytes int, bytesPerSecond int64, now time.Time) time.Time {
	w.Lock()
	defer w.Unlock()
	if earliest := now.Add(-wireSlack); w.freeAt.Before(earliest) {
		w.freeAt = earliest
	}
	w.freeAt = w.freeAt.Add(time.Duration(bytes) * time.Second / time.Duration(bytesPerSecond))
	return w.freeAt
}

func (t *capacityToxic) Pipe(stub *toxics.ToxicStub) {
	shared, _ := wires.LoadOrStore(t.Wire, new(wire))
	for {
		select {
		case <-stub.Interrupt:
			return
		case chunk := <-stub.Input:
			if chunk == nil {
				stub.Close()
				return
			}
			time.Sleep(time.Until(shared.(*wire).reserve(len(chunk.Data), t.BytesPerSecond, time.Now())))
			stub.Output <- chunk
		}
	}
}

package main

// Error responses. src/model/cluster/requests.ts lists the same APIs.

const produce = 0

type refusal struct {
	flexibleSince, throttleSince, oldest, newest int16
	write                                        func(in *reader, out *writer, version, code int16)
}

const never = 99

// A response can be 14 times as large as its request. This limit is enough for 100,000 partitions.
const largestRefusal = 4 << 20

var empty = []byte{}

var refusals = map[int16]refusal{
	produce: {9, never, 3, 13, func(in *reader, out *writer, version, code int16) {
		in.text()
		in.take(2 + 4)
		forPartitions(in, out, version >= 13, func() {
			in.take(in.length())
			out.int16(code)
			out.int64(-1)
			out.int64(-1)
			if version >= 5 {
				out.int64(-1)
			}
			if version >= 8 {
				out.length(0)
				out.text(nil)
			}
		})
		// Here the throttle time comes last.
		out.int32(0)
	}},
	// OffsetCommit
	8: {8, 3, 2, 10, func(in *reader, out *writer, version, code int16) {
		in.text()
		in.int32()
		in.text()
		if version >= 7 {
			in.text()
		}
		if version <= 4 {
			in.take(8)
		}
		forPartitions(in, out, version >= 10, func() {
			in.take(8)
			if version >= 6 {
				in.int32()
			}
			in.text()
			out.int16(code)
		})
	}},
	// FindCoordinator
	10: {3, 1, 0, 6, func(in *reader, out *writer, version, code int16) {
		writeNoNode := func() {
			out.int32(-1)
			out.text(empty)
			out.int32(-1)
		}
		if version < 4 {
			out.int16(code)
			if version >= 1 {
				out.text(nil)
			}
			writeNoNode()
			return
		}
		in.take(1)
		forEach(in, out, func() {
			out.text(in.text())
			writeNoNode()
			out.int16(code)
			out.text(nil)
			out.tags()
		})
	}},
	// JoinGroup
	11: {6, 2, 0, 9, func(_ *reader, out *writer, version, code int16) {
		out.int16(code)
		out.int32(-1)
		if version >= 7 {
			out.text(nil)
		}
		out.text(empty)
		out.text(empty)
		if version >= 9 {
			out.bytes(0)
		}
		out.text(empty)
		out.length(0)
	}},
	// Heartbeat
	12: {4, 1, 0, 4, writeCode},
	// SyncGroup
	14: {4, 1, 0, 5, func(_ *reader, out *writer, version, code int16) {
		out.int16(code)
		if version >= 5 {
			out.text(nil)
			out.text(nil)
		}
		out.length(0)
	}},
	// InitProducerId
	22: {2, 0, 0, 5, writeNoProducer},
	// AddOffsetsToTxn
	25: {3, 0, 0, 4, writeCode},
	// EndTxn
	26: {3, 0, 0, 5, func(in *reader, out *writer, version, code int16) {
		if version < 5 {
			out.int16(code)
		} else {
			writeNoProducer(in, out, version, code)
		}
	}},
	// ConsumerGroupHeartbeat and ShareGroupHeartbeat
	68: {0, 0, 0, 1, writeNoMember},
	76: {0, 0, 0, 1, writeNoMember},
}

// refuse returns the part of the response after the correlation id, or nil if it does not know this version of the request.
func refuse(q request, code int16) []byte {
	r, isKnown := refusals[q.api]
	if !isKnown || q.version < r.oldest || q.version > r.newest {
		return nil
	}
	in := q.body(r.flexibleSince)
	out := &writer{isFlexible: in.isFlexible}
	out.tags()
	if q.version >= r.throttleSince {
		out.int32(0)
	}
	r.write(in, out, q.version, code)
	out.tags()
	if in.hasFailed {
		return nil
	}
	return out.data
}

func writeCode(_ *reader, out *writer, _, code int16) { out.int16(code) }

func writeNoProducer(_ *reader, out *writer, _, code int16) {
	out.int16(code)
	out.int64(-1)
	out.int16(-1)
}

func writeNoMember(_ *reader, out *writer, _, code int16) {
	out.int16(code)
	out.text(nil)
	out.text(nil)
	out.int32(0)
	out.int32(0)
	// No assignment.
	out.bytes(0xff)
}

// forEach writes an array with one item for each item in the request.
func forEach(in *reader, out *writer, item func()) {
	count := in.length()
	out.length(count)
	for ; count > 0 && !in.hasFailed && len(out.data) <= largestRefusal; count-- {
		item()
	}
	if count != 0 {
		in.fail()
	}
}

func forPartitions(in *reader, out *writer, hasTopicIDs bool, afterIndex func()) {
	forEach(in, out, func() {
		if hasTopicIDs {
			out.bytes(in.take(16)...)
		} else {
			out.text(in.text())
		}
		forEach(in, out, func() {
			out.int32(in.int32())
			afterIndex()
			in.tags()
			out.tags()
		})
		in.tags()
		out.tags()
	})
}

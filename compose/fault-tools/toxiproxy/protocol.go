package main

import (
	"encoding/binary"
	"slices"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The frames and headers of Kafka's protocol, which kmsg does not read: https://kafka.apache.org/protocol

const (
	produce         = int16(kmsg.Produce)
	offsetCommit    = int16(kmsg.OffsetCommit)
	txnOffsetCommit = int16(kmsg.TxnOffsetCommit)
)

type request struct {
	// Including the size prefix.
	frame        []byte
	api, version int16
	id           uint32
	client       string
	// What follows the client id.
	rest []byte
}

type finding int

const (
	whole finding = iota
	incomplete
	// There are too few bytes to tell whether this is a request.
	tooShort
	noRequest
)

const (
	headerBytes = 14
	// Kafka's default of socket.request.max.bytes.
	largestFrame = 100 << 20
)

// ApiVersions 0, which every broker answers at any time. It replaces a request that the broker must not execute, so
// that the response keeps its place among the others.
var harmlessRequest = []byte{0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, 0xff, 0xff}

// readRequest also returns the header of an incomplete request, as far as it has arrived.
func readRequest(data []byte) (request, finding) {
	r := kbin.Reader{Src: data}
	size := int(r.Int32())
	// A broker rejects an invalid size without waiting for the rest of the header, so the proxy must not wait either.
	if r.Ok() && (size < headerBytes-4 || size > largestFrame) {
		return request{}, noRequest
	}
	if len(data) < headerBytes {
		return request{}, tooShort
	}
	q := request{api: r.Int16(), version: r.Int16(), id: r.Uint32()}
	clientBytes := int(r.Int16())
	if clientBytes == -1 {
		clientBytes = 0
	}
	isHeader := q.api >= 0 && q.api < 200 && q.version >= 0 && q.version < 50 && clientBytes >= 0 && clientBytes < 1000
	if !isHeader || size < headerBytes-4+clientBytes {
		return request{}, noRequest
	}
	q.client = string(r.Span(clientBytes))
	if len(data) < 4+size {
		return q, incomplete
	}
	q.frame = data[: 4+size : 4+size]
	q.rest = q.frame[headerBytes+clientBytes:]
	return q, whole
}

// A write with acks=0 gets no response. This must also hold for versions that are newer than kmsg.
func (q request) expectsResponse() bool {
	if q.api != produce || q.version < 3 {
		return true
	}
	r := openBody(q.rest, isFlexible(q.api, q.version))
	r.skipString() // transactional id
	return r.Int16() != 0
}

func withID(frame []byte, id uint32) []byte { return replaceInt32(frame, 8, id) }

func withResponseID(frame []byte, id uint32) []byte { return replaceInt32(frame, 4, id) }

func replaceInt32(data []byte, at int, value uint32) []byte {
	copied := slices.Clone(data)
	binary.BigEndian.PutUint32(copied[at:], value)
	return copied
}

func frameResponse(id uint32, content []byte) []byte {
	frame := binary.BigEndian.AppendUint32(nil, uint32(4+len(content)))
	return append(binary.BigEndian.AppendUint32(frame, id), content...)
}

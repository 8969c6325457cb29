package main

import "encoding/binary"

// Kafka's protocol, as far as the toxics need it: https://kafka.apache.org/protocol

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

// ApiVersions 0, which every broker answers at any time.
var harmlessRequest = []byte{0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, 0xff, 0xff}

func readRequest(data []byte) (request, finding) {
	r := reader{data: data}
	size := int(r.int32())
	// A broker rejects an invalid size without waiting for the rest of the header, so the proxy must not wait either.
	if !r.hasFailed && (size < headerBytes-4 || size > largestFrame) {
		return request{}, noRequest
	}
	if len(data) < headerBytes {
		return request{}, tooShort
	}
	q := request{api: r.int16(), version: r.int16(), id: uint32(r.int32())}
	clientBytes := int(r.int16())
	if clientBytes == -1 {
		clientBytes = 0
	}
	isHeader := q.api >= 0 && q.api < 200 && q.version >= 0 && q.version < 50 && clientBytes >= 0 && clientBytes < 1000
	if !isHeader || size < headerBytes-4+clientBytes {
		return request{}, noRequest
	}
	if len(data) < 4+size {
		return request{}, incomplete
	}
	q.frame = data[: 4+size : 4+size]
	q.client = string(r.take(clientBytes))
	q.rest = q.frame[headerBytes+clientBytes:]
	return q, whole
}

// A write with acks=0 gets no response.
func (q request) expectsResponse() bool {
	if q.api != produce || q.version < 3 {
		return true
	}
	body := q.body(9)
	body.text()
	return body.int16() != 0
}

// body starts after the header. Newer versions of an API are "flexible": they have compact lengths and tagged fields.
func (q request) body(flexibleSince int16) *reader {
	r := &reader{data: q.rest, isFlexible: q.version >= flexibleSince}
	r.tags()
	return r
}

func withID(frame []byte, id uint32) []byte { return replaceInt32(frame, 8, id) }

func withResponseID(frame []byte, id uint32) []byte { return replaceInt32(frame, 4, id) }

func replaceInt32(data []byte, at int, value uint32) []byte {
	copied := append([]byte(nil), data...)
	binary.BigEndian.PutUint32(copied[at:], value)
	return copied
}

func frameResponse(id uint32, content []byte) []byte {
	frame := binary.BigEndian.AppendUint32(nil, uint32(4+len(content)))
	return append(binary.BigEndian.AppendUint32(frame, id), content...)
}

// A reader returns zeros after the end of its data.
type reader struct {
	data       []byte
	isFlexible bool
	hasFailed  bool
}

func (r *reader) fail() { r.data, r.hasFailed = nil, true }

// take returns nil for -1, which is the length of null.
func (r *reader) take(count int) []byte {
	if count > len(r.data) || count < -1 {
		r.fail()
		return make([]byte, 16)
	}
	if count == -1 {
		return nil
	}
	taken := r.data[:count]
	r.data = r.data[count:]
	return taken
}

func (r *reader) int16() int16 { return int16(binary.BigEndian.Uint16(r.take(2))) }
func (r *reader) int32() int32 { return int32(binary.BigEndian.Uint32(r.take(4))) }

func (r *reader) varint() int {
	value, length := binary.Uvarint(r.data)
	if length <= 0 || value > largestFrame {
		r.fail()
		return 0
	}
	r.take(length)
	return int(value)
}

// length reads the length of an array or of bytes, which is -1 for null.
func (r *reader) length() int {
	if r.isFlexible {
		return r.varint() - 1
	}
	return int(r.int32())
}

func (r *reader) text() []byte {
	if r.isFlexible {
		return r.take(r.length())
	}
	return r.take(int(r.int16()))
}

func (r *reader) tags() {
	if !r.isFlexible {
		return
	}
	for count := r.varint(); count > 0 && !r.hasFailed; count-- {
		r.varint()
		r.take(r.varint())
	}
}

type writer struct {
	data       []byte
	isFlexible bool
}

func (w *writer) bytes(values ...byte) { w.data = append(w.data, values...) }
func (w *writer) int16(value int16)    { w.data = binary.BigEndian.AppendUint16(w.data, uint16(value)) }
func (w *writer) int32(value int32)    { w.data = binary.BigEndian.AppendUint32(w.data, uint32(value)) }
func (w *writer) int64(value int64)    { w.data = binary.BigEndian.AppendUint64(w.data, uint64(value)) }

func (w *writer) length(count int) {
	if w.isFlexible {
		w.data = binary.AppendUvarint(w.data, uint64(count+1))
	} else {
		w.int32(int32(count))
	}
}

// text writes null for nil.
func (w *writer) text(value []byte) {
	count := len(value)
	if value == nil {
		count = -1
	}
	if w.isFlexible {
		w.length(count)
	} else {
		w.int16(int16(count))
	}
	w.bytes(value...)
}

func (w *writer) tags() {
	if w.isFlexible {
		w.bytes(0)
	}
}

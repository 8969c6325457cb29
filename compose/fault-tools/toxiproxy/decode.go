// kmsg decodes the bodies of Kafka's messages. This file keeps from it what it would misread, or what would take too much memory.
package main

import (
	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// A body is a request or a response of kmsg.
type body interface {
	MaxVersion() int16
	SetVersion(int16)
	IsFlexible() bool
	ReadFrom([]byte) error
}

type bodyPointer[T any] interface {
	*T
	body
}

// kmsg allocates an array before it reads the items, so one false count can cost 32 times the size of its message
// (BenchmarkFalseCount). Records do not count, because kmsg does not copy them. This is enough for 20,000 partitions.
const maxDecodedBytes = 1 << 20

// decode reads what follows the client id of a request, or the correlation id of a response. It returns nil if the
// message is invalid or too large, or if its version is newer than kmsg. The byte slices of the result point into data.
func decode[T any, P bodyPointer[T]](version int16, data []byte) P {
	decoded := P(new(T))
	decoded.SetVersion(version)
	r := openBody(data, decoded.IsFlexible())
	if version > decoded.MaxVersion() || !r.Ok() {
		return nil
	}
	if len(r.Src) > maxDecodedBytes && len(r.Src)-countRecordBytes(decoded, r) > maxDecodedBytes {
		return nil
	}
	if decoded.ReadFrom(r.Src) != nil {
		return nil
	}
	return decoded
}

// Newer versions of an API are "flexible": they have compact lengths and tagged fields.
func isFlexible(api, version int16) bool {
	q := kmsg.RequestForKey(api)
	if q == nil {
		return true
	}
	q.SetVersion(version)
	return q.IsFlexible()
}

// A scanner reads single fields without allocating.
type scanner struct {
	kbin.Reader
	isFlexible bool
}

// openBody skips the tagged fields with which a header ends.
func openBody(data []byte, isFlexible bool) scanner {
	r := scanner{kbin.Reader{Src: data}, isFlexible}
	r.skipTags()
	return r
}

func (r *scanner) skipTags() {
	if r.isFlexible {
		kmsg.SkipTags(&r.Reader)
	}
}

func (r *scanner) skipString() {
	if r.isFlexible {
		r.CompactNullableBytes()
	} else {
		r.Span(max(0, int(r.Int16())))
	}
}

func (r *scanner) skipTopic(hasID bool) {
	if hasID {
		r.Uuid()
	} else {
		r.skipString()
	}
}

func (r *scanner) skipIf(isPresent bool, bytes int) {
	if isPresent {
		r.Span(bytes)
	}
}

func (r *scanner) readBytes() []byte {
	if r.isFlexible {
		return r.CompactNullableBytes()
	}
	return r.NullableBytes()
}

func (r *scanner) forEach(scanItem func()) {
	readCount := r.ArrayLen
	if r.isFlexible {
		readCount = r.CompactArrayLen
	}
	for count := readCount(); count > 0 && r.Ok(); count-- {
		scanItem()
		r.skipTags()
	}
}

// countRecordBytes returns 0 for a message without records, and if a count or a length in its topics is false.
func countRecordBytes(empty body, r scanner) (total int) {
	switch b := empty.(type) {
	case *kmsg.ProduceRequest:
		if b.Version >= 3 {
			r.skipString() // transactional id
		}
		r.Span(6) // acks and timeout
		r.forEach(func() {
			r.skipTopic(b.Version >= 13)
			r.forEach(func() {
				r.Int32() // partition
				total += len(r.readBytes())
			})
		})
	case *kmsg.FetchResponse:
		r.skipIf(b.Version >= 1, 4) // throttle time
		r.skipIf(b.Version >= 7, 6) // error and session
		r.forEach(func() {
			r.skipTopic(b.Version >= 13)
			r.forEach(func() {
				r.Span(14)                  // partition, error and high watermark
				r.skipIf(b.Version >= 4, 8) // last stable offset
				r.skipIf(b.Version >= 5, 8) // log start offset
				if b.Version >= 4 {
					r.forEach(func() { r.Span(16) }) // aborted transactions
				}
				r.skipIf(b.Version >= 11, 4) // preferred replica
				total += len(r.readBytes())
			})
		})
	case *kmsg.ShareFetchResponse:
		r.Span(6)                   // throttle time and error
		r.skipString()              // error message
		r.skipIf(b.Version >= 1, 4) // lock timeout
		r.forEach(func() {
			r.Uuid()
			r.forEach(func() {
				r.Span(6)      // partition and error
				r.skipString() // error message
				r.Int16()      // error of the acknowledgements
				r.skipString() // its message
				r.Span(8)      // leader and epoch
				r.skipTags()
				total += len(r.readBytes())
				r.forEach(func() { r.Span(18) }) // acquired records
			})
		})
	}
	if !r.Ok() {
		return 0
	}
	return total
}

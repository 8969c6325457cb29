package main

import (
	"encoding/binary"
	"fmt"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// The layouts are those of Kafka 4.4. A struct that can be null follows a byte that says whether it is present.
const present = int8(1)

var (
	tasks            = array{fields{"0", array{int32(2)}}}
	taskOffsets      = array{fields{"0", int32(2), int64(40)}}
	topicInfos       = array{fields{"changelog", int32(3), int16(3), array{fields{"cleanup.policy", "compact"}}}}
	subtopology      = fields{"0", array{"orders"}, array{"o.*"}, topicInfos, array{"sink"}, topicInfos, array{fields{array{int16(0)}, array{}, array{}}}}
	endpoint         = fields{"host", uint16(8080)}
	streamsHeartbeat = fields{"g", "member", i32, int32(-1), nullText{}, "rack", int32(9), present, fields{i32, array{subtopology}},
		tasks, tasks, tasks, "process", present, endpoint, array{fields{"zone", "a"}}, taskOffsets, taskOffsets, false}
	streamsAssignment = fields{i32, code, "message", "member", int32(1), int32(5000), until(0, int32(7)), int32(8), since(1, int64(9)),
		array{fields{int8(1), "detail"}}, tasks, tasks, tasks, since(1, true), int32(2), array{fields{endpoint, tasks, tasks}}}

	acknowledgements = array{fields{topicID, array{fields{int32(2), array{fields{int64(40), int64(41), array{int8(1), int8(2)}}}}}}}
	partitionsByID   = array{fields{topicID, array{int32(2)}}}
	newLeader        = fields{int32(3), int32(7)}
	nodes            = array{fields{int32(3), "host", int32(9092), nullText{}}}
)

func shareFetched(records blob) fields {
	partition := fields{int32(2), code, "message", code, nullText{}, newLeader, records, array{fields{int64(40), int64(41), int16(1)}}}
	return fields{i32, code, nullText{}, int32(30_000), array{fields{topicID, array{partition, partition}}}, nodes}
}

func TestKmsgKnowsStreamsGroupsShareGroupsAndFetchErrors(t *testing.T) {
	for _, s := range []schema{
		{"StreamsGroupHeartbeat", 88, 0, 1, 0, streamsHeartbeat, streamsAssignment},
		{"ShareGroupHeartbeat", 76, 1, 1, 0,
			fields{"g", "member", int32(1), "rack", array{"orders"}},
			fields{i32, code, "message", "member", int32(1), int32(5000), present, fields{partitionsByID}}},
		{"ShareFetch", 78, 1, 2, 0,
			fields{"g", "member", int32(1), int32(500), int32(2), int32(3), int32(4), int32(5), since(2, int8(1)), since(2, true), acknowledgements, partitionsByID},
			shareFetched(blob(secret))},
		{"ShareAcknowledge", 79, 1, 2, 0,
			fields{"g", "member", int32(1), since(2, true), acknowledgements},
			fields{i32, code, "message", since(2, int32(30_000)), array{fields{topicID, array{fields{int32(2), code, "message", newLeader}}}}, nodes}},
		{"Fetch", 1, 4, 18, 12, fetchOf(0, 0, fetchedFrom40, nil), fetched},
	} {
		for version := s.oldest; version <= s.newest; version++ {
			t.Run(fmt.Sprintf("%s v%d", s.name, version), func(t *testing.T) {
				expectRoundTrip(t, kmsg.RequestForKey(s.api), version, s.request)
				expectRoundTrip(t, kmsg.ResponseForKey(s.api), version, s.response)
			})
		}
	}
}

func expectRoundTrip(t *testing.T, empty interface {
	body
	AppendTo([]byte) []byte
}, version int16, content fields) {
	t.Helper()
	empty.SetVersion(version)
	data := encode(content, version, empty.IsFlexible())
	if err := empty.ReadFrom(data); err != nil || version > empty.MaxVersion() {
		t.Fatalf("%T has versions up to %d, and its error is %v", empty, empty.MaxVersion(), err)
	}
	expectBytes(t, empty.AppendTo(nil), data)
}

func afterTags(content fields, version int16) []byte {
	return append([]byte{0}, encode(content, version, true)...)
}

func TestDecodesLargeRecordsWithoutCopyingThem(t *testing.T) {
	records := make(blob, 2*maxDecodedBytes)
	write := afterTags(fields{nullText{}, int16(1), i32, orders(13, records)}, 13)
	fetch := afterTags(fields{i32, int16(0), i32, orders(13, int16(0), i64, i64, i64, array{fields{i64, i64}}, i32, records)}, 18)
	share := afterTags(shareFetched(records), 2)
	allocated := allocatedBy(func() {
		if decode[kmsg.ProduceRequest](13, write) == nil || decode[kmsg.FetchResponse](18, fetch) == nil || decode[kmsg.ShareFetchResponse](2, share) == nil {
			t.Error("a message was not decoded")
		}
	})
	if allocated > maxDecodedBytes/4 {
		t.Errorf("allocated %d bytes", allocated)
	}
}

// withFalseCount returns a body of this size, in which an array after the start claims one item for every bytesPerItem.
func withFalseCount(start []byte, size, bytesPerItem int) []byte {
	data := make([]byte, size)
	copy(data, binary.AppendUvarint(start, uint64((size-100)/bytesPerItem)))
	return data
}

// The start of a Produce request of version 9, after its header and before its topics.
var beforeTopics = classic(raw{0}, int16(1), i32)

func TestAFalseCountInALargeMessageTakesNoMemory(t *testing.T) {
	write := withFalseCount(join([]byte{0}, beforeTopics), 8<<20, 2)
	fetch := withFalseCount(classic(raw{0}, i32, int16(0), i32, raw{2}, topicID), 8<<20, 40)
	allocated := allocatedBy(func() {
		if decode[kmsg.ProduceRequest](9, write) != nil || decode[kmsg.FetchResponse](18, fetch) != nil {
			t.Error("a message was decoded")
		}
	})
	if allocated > maxDecodedBytes/4 {
		t.Errorf("allocated %d bytes", allocated)
	}
}

// The reason for maxDecodedBytes and countRecordBytes. Kafka accepts requests that are 10 times as large as this one.
func BenchmarkFalseCount(b *testing.B) {
	data := withFalseCount(join([]byte{0}, beforeTopics), 10<<20, 2)
	b.Run("kmsg", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			(&kmsg.ProduceRequest{Version: 9}).ReadFrom(data[1:])
		}
	})
	b.Run("decode", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			decode[kmsg.ProduceRequest](9, data)
		}
	})
}

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand"
	"testing"
)

const secret = "the content of a record, or a password, which is longer than a header"

var i32, i64 = int32(0), int64(0)

// A dialogue plays both sides of a connection.
type dialogue struct {
	*conversation
	isFlexible bool
	version    int16
}

// Its client knows the id of the topic "orders", and that broker 1 leads partition 2.
func newDialogue() *dialogue {
	d := &dialogue{conversation: newEvidence().accept("broker-1", "")}
	d.connect()
	d.ask(3, 12, 9, fields{}).answer(metadataOf(1))
	d.take("poll")
	return d
}

func (d *dialogue) encode(body fields) []byte {
	return join(encode(fields{}, 0, d.isFlexible), encode(body, d.version, d.isFlexible))
}

func (d *dialogue) ask(api, version, flexibleSince int16, body fields) *dialogue {
	d.version, d.isFlexible = version, version >= flexibleSince
	for _, each := range requestFrame(api, version, 7, "billing", d.encode(body)) {
		d.addRequests([]byte{each})
	}
	return d
}

func (d *dialogue) answer(body fields) { d.addResponses(responseFrame(7, string(d.encode(body)))) }

func hasEvent(events []event, wanted event) bool {
	for _, each := range events {
		isMatch := true
		for name, value := range wanted {
			isMatch = isMatch && fmt.Sprint(each[name]) == fmt.Sprint(value)
		}
		if isMatch {
			return true
		}
	}
	return false
}

var gap = event{"kind": "wire-gap"}

func expectEvents(t *testing.T, taken batch, wanted ...event) {
	t.Helper()
	text, _ := json.Marshal(taken)
	if hasEvent(taken.Events, gap) != hasEvent(wanted, gap) || bytes.Contains(text, []byte("password")) {
		t.Fatalf("a secret, or a wrong gap, in %s", text)
	}
	for _, each := range wanted {
		if !hasEvent(taken.Events, each) {
			t.Fatalf("no %v in %s", each, text)
		}
	}
}

// Two partitions, so that a wrong length of the first one shows in the second.
func orders(idSince int16, rest ...any) array {
	partitions := array{append(fields{int32(1)}, rest...), append(fields{int32(2)}, rest...)}
	return array{fields{until(idSince-1, "orders"), since(idSince, topicID), partitions}}
}

func metadataOf(leader int32) fields {
	ids := array{leader}
	partition := func(index int32) fields {
		return fields{int16(0), index, leader, since(7, i32), ids, ids, since(5, ids)}
	}
	topic := fields{int16(0), "orders", since(10, topicID), since(1, false), array{partition(1), partition(2)}, since(8, i32)}
	brokers := array{fields{leader, "host", i32, since(1, nullText{})}}
	return fields{since(3, i32), brokers, since(2, "id"), since(1, i32), array{topic}, versioned{8, 10, i32}, since(13, int16(0))}
}

func writeOf(acks int16) fields {
	return fields{since(3, nullText{}), acks, int32(1500), orders(13, blob(secret))}
}

func fetchOf(session, epoch int32, topics, forgotten array) fields {
	return fields{until(14, i32), int32(500), i32, since(3, i32), since(4, int8(1)), since(7, session), since(7, epoch), topics, since(7, forgotten), since(11, "")}
}

var (
	fetchedFrom40 = orders(13, since(9, i32), int64(40), since(12, i32), since(5, i64), i32)
	fetched       = fields{since(1, i32), since(7, int16(0)), since(7, int32(77)),
		orders(13, int16(1), i64, since(4, i64), since(5, i64), since(4, array{fields{i64, i64}}), since(11, i32), blob(secret))}
	commitOf40 = fields{"g", since(1, i32), since(1, "member"), since(7, nullText{}), versioned{2, 4, i64},
		orders(10, int64(40), since(6, i32), versioned{1, 1, i64}, secret)}
	offsetsAt40 = orders(10, int64(40), since(5, i32), secret, int16(0))
)

var exchanges = []struct {
	api, flexibleSince, newest int16
	request, response          fields
	wanted                     event
}{
	{0, 9, 13, writeOf(-1),
		fields{orders(13, int16(6), i64, since(2, i64), since(5, i64), since(8, array{fields{i32, secret}}), since(8, secret)), since(1, i32)},
		event{"api": 0, "outcome": 6, "topics": "[orders]"}},
	{1, 12, 18, fetchOf(0, 0, fetchedFrom40, nil), fetched, event{"source": "orders-2", "offset": 40, "highest": 40}},
	{2, 6, 11, nil, fields{since(2, i32), orders(never, int16(6), until(0, array{i64}), since(1, i64), since(1, i64), since(4, i32))},
		event{"outcome": 6}},
	{3, 9, 13, nil, metadataOf(3), event{"about": "orders-2", "broker": 3}},
	{8, 8, 10, commitOf40, fields{since(3, i32), orders(10, int16(16))}, event{"group": "g", "source": "orders-2", "offset": 40, "outcome": 16}},
	{9, 6, 10, fields{until(7, "g"), until(7, array{}), since(8, array{}), since(7, false)},
		fields{since(3, i32), until(7, offsetsAt40), versioned{2, 7, int16(0)}, since(8, array{fields{"g", offsetsAt40, int16(0)}})},
		event{"kind": "wire-offset", "group": "g", "source": "orders-2", "offset": 40}},
	{10, 3, 6, fields{until(3, "g"), since(1, int8(0)), since(4, array{"g"})},
		fields{since(1, i32), until(3, fields{int16(0), since(1, nullText{}), int32(3), "host", i32}),
			since(4, array{fields{"g", int32(3), "host", i32, int16(0), nullText{}}})},
		event{"about": "group", "broker": 3}},
	{11, 6, 9, fields{"g", int32(45000), since(1, i32), "", since(5, nullText{}), "consumer", array{fields{"range", blob(secret)}}, since(8, secret)},
		fields{since(2, i32), int16(0), int32(7)},
		event{"clientId": "billing", "sessionMs": 45000, "isStaticMember": false}},
	{22, 2, 5, fields{"id", i32, since(3, int64(-1)), since(3, int16(-1))}, fields{i32, int16(0), int64(5), int16(0)}, event{"created": 1}},
	{23, 4, 4, nil, fields{since(2, i32), array{fields{"orders", array{fields{int16(74), i32, since(1, i32), i64}}}}}, event{"outcome": 74}},
	{24, 3, 3, nil, fields{i32, orders(never, int16(51))}, event{"outcome": 51}},
	{28, 3, 6, fields{"id", "g", i64, int16(0), since(3, i32), since(3, "member"), since(3, nullText{}), orders(6, int64(40), since(2, i32), secret)},
		fields{i32, orders(6, int16(0))}, event{"source": "orders-2", "offset": 40, "outcome": 0, "isTransactional": true}},
	{36, 2, 2, fields{blob(secret)}, fields{int16(58), secret}, event{"outcome": 58}},
	{68, 0, 1, fields{"g", "member", i32, "pod", nullText{}, int32(9), array{"orders"}, since(1, nullText{}), nullText{}, array{}}, epochOf7,
		event{"groupProtocol": "consumer", "isStaticMember": true, "rebalanceMs": 9}},
	{88, 0, 1, streamsHeartbeat, epochOf7,
		event{"group": "g", "groupProtocol": "streams", "isStaticMember": false, "rebalanceMs": 9}},
	{88, 0, 1, streamsHeartbeat, epochOf7, event{"kind": "wire-generation", "group": "g", "generation": 7}},
}

var epochOf7 = fields{i32, int16(0), nullText{}, "member", int32(7)}

func TestTapKeepsTheGroupsOfOneClientApart(t *testing.T) {
	d := newDialogue()
	join := func(group string, sessionMs int32) {
		d.ask(11, 0, 6, fields{group, sessionMs, "", "consumer", array{}}).answer(fields{int16(0), int32(3)})
	}
	join("orders", 30_000)
	d.ask(fetch, 17, 12, fetchOf(0, 0, fetchedFrom40, nil)).answer(fetched)
	expectEvents(t, d.take("poll"), event{"kind": "wire-fetch", "group": "orders"}, event{"group": "orders", "generation": 3})
	join("refunds", 10_000)
	expectEvents(t, d.take("continue"), event{"group": "orders", "sessionMs": 30_000}, event{"group": "refunds", "sessionMs": 10_000})
	d.ask(fetch, 17, 12, fetchOf(0, 0, fetchedFrom40, nil))
	if hasEvent(d.take("poll").Events, event{"kind": "wire-fetch", "group": "orders"}) {
		t.Fatal("a fetch was given to one of two groups")
	}
}

func TestTapReadsAllVersionsAndNoSecrets(t *testing.T) {
	for _, each := range exchanges {
		for version := int16(0); version <= each.newest; version++ {
			t.Run(fmt.Sprint(each.api, "v", version), func(t *testing.T) {
				d := newDialogue()
				d.used.set(source{"orders", 2}, true)
				d.ask(each.api, version, each.flexibleSince, each.request).answer(each.response)
				expectEvents(t, d.take("end"), each.wanted)
			})
		}
	}
}

func TestTapReadsFixedFieldsOfNewerVersions(t *testing.T) {
	d := newDialogue()
	d.ask(18, 9, 3, fields{"sarama", "9.0", "a new field"}).answer(nil)
	d.ask(heartbeat, 9, 4, nil).answer(fields{i32, int16(27), "a new field"})
	d.ask(produce, 7, 9, writeOf(0))
	expectEvents(t, d.take("end"), event{"software": "sarama", "version": "9.0"}, event{"api": heartbeat, "outcome": 27})
}

func TestTapFollowsFetchSessions(t *testing.T) {
	d := newDialogue()
	d.ask(fetch, 17, 12, fetchOf(0, 0, fetchedFrom40, nil)).answer(fetched)
	d.take("poll")
	d.ask(fetch, 17, 12, fetchOf(77, 1, nil, array{fields{topicID, array{int32(1)}}}))
	taken := d.take("poll")
	expectEvents(t, taken, event{"source": "orders-2", "offset": 40})
	if hasEvent(taken.Events, event{"source": "orders-1"}) {
		t.Fatal("a forgotten partition is still fetched")
	}
}

func TestTapReadsLeaderHints(t *testing.T) {
	d := newDialogue()
	partition := classic(int32(2), int16(6), i64, i64, i64, raw{1, 0}, raw{1, 0, 9}, int32(3), i32, raw{0})
	d.ask(produce, 10, 9, writeOf(1)).answer(fields{array{fields{"orders", array{raw(partition)}}}, i32})
	expectEvents(t, d.take("poll"), event{"about": "orders-2", "broker": 3})
}

func TestTapKeepsWeakestAcksAndCountsOpenWrites(t *testing.T) {
	d := newDialogue()
	d.ask(18, 3, 3, fields{"sarama", "1.0"}).answer(nil)
	for _, acks := range []int16{-1, 0, 1} {
		d.ask(produce, 7, 9, writeOf(acks))
	}
	d.ask(offsetCommit, 2, 8, commitOf40)
	client := event{"acks": 0, "software": "sarama", "version": "1.0"}
	expectEvents(t, d.take("end"), client, event{"openWrites": 2, "outcome": "open"}, event{"api": 0, "outcome": 0, "count": 1})
	expectEvents(t, d.take("continue"), client)
	if hasEvent(d.take("start").Events, client) {
		t.Fatal("a new service has the clients of the last one")
	}
}

func TestTapSkipsRawLogins(t *testing.T) {
	for mechanism, frames := range map[string]int{"PLAIN": 1, "SCRAM-SHA-512": 2} {
		d := newDialogue()
		d.ask(17, 0, never, fields{mechanism}).answer(fields{int16(0)})
		for ; frames > 0; frames-- {
			d.addRequests(classic(blob(secret)))
			d.addResponses(classic(blob{}))
		}
		d.ask(heartbeat, 0, 4, nil).answer(fields{int16(27)})
		expectEvents(t, d.take("end"), event{"api": heartbeat, "outcome": 27})
	}
}

func TestTapOutputIsBoundedInTightLoop(t *testing.T) {
	e := newEvidence()
	for _, maxBytes := range []int{15_000, 500} {
		for range 5000 {
			c := e.accept("broker-1", "")
			c.addRequests(requestFrame(produce, 7, 1, fmt.Sprint(rand.Int()), encode(writeOf(1), 7, false)))
			c.end(gaveUp)
		}
		taken := e.take("poll")
		expectEvents(t, taken, event{"outcome": gaveUp, "count": 5000}, event{"opened": 5000, "open": 0})
		if text, _ := json.Marshal(taken); len(text) > maxBytes || e.heldBytes != 0 {
			t.Fatalf("%d bytes of events, and %d in memory", len(text), e.heldBytes)
		}
	}
}

func TestTapReportsWhatItCannotRead(t *testing.T) {
	for _, data := range [][]byte{
		tlsHello,
		requestFrame(produce, 14, 1, "", afterTags(writeOf(1), 14)),
		requestFrame(produce, 13, 1, "", afterTags(fields{"", int16(1), i32, array{fields{raw("an unknown topic"), array{}}}}, 13)),
		requestFrame(offsetCommit, 2, 1, "", []byte(secret)),
		bytes.Repeat(harmlessRequest, 70_000),
	} {
		d := newDialogue()
		d.addRequests(data)
		expectEvents(t, d.take("end"), gap)
		if d.end(closed); d.heldBytes != 0 {
			t.Fatalf("%d bytes are still in memory", d.heldBytes)
		}
	}
}

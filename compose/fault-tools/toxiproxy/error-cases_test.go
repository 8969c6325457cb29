package main

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func frameOf(q kmsg.Request) []byte {
	return kmsg.NewRequestFormatter(kmsg.FormatterClientID("app")).AppendRequest(nil, q, 7)
}

func writeBy(producerID int64, acks int16, transactionalID *string) kmsg.Request {
	const emptyBatchBytes = 49
	batch := kmsg.RecordBatch{Length: emptyBatchBytes, Magic: 2, ProducerID: producerID}
	partitions := []kmsg.ProduceRequestTopicPartition{{Records: batch.AppendTo(nil)}}
	return &kmsg.ProduceRequest{Version: 9, Acks: acks, TransactionID: transactionalID,
		Topics: []kmsg.ProduceRequestTopic{{Topic: "orders", Partitions: partitions}}}
}

func readAt(version int16, leaderEpoch int32) kmsg.Request {
	partitions := []kmsg.FetchRequestTopicPartition{{CurrentLeaderEpoch: leaderEpoch}}
	return &kmsg.FetchRequest{Version: version, Topics: []kmsg.FetchRequestTopic{{Topic: "orders", Partitions: partitions}}}
}

func TestAnErrorSelectsOnlyRequestsThatCanGetItFromABroker(t *testing.T) {
	for errorCase, each := range map[string]struct{ selected, spared kmsg.Request }{
		`"1": {"since": 13}`:              {readAt(13, 4), readAt(12, 4)},
		`"26": {"until": 1}`:              {&kmsg.EndTxnRequest{Version: 1}, &kmsg.EndTxnRequest{Version: 2}},
		`"0": {"only": "acks-all"}`:       {writeBy(-1, -1, nil), writeBy(-1, 1, nil)},
		`"0": {"only": "idempotent"}`:     {writeBy(0, -1, nil), writeBy(-1, -1, nil)},
		`"0": {"only": "transactional"}`:  {writeBy(5, -1, new("billing")), writeBy(5, -1, nil)},
		`"22": {"only": "transactional"}`: {&kmsg.InitProducerIDRequest{Version: 1, TransactionalID: new("billing")}, &kmsg.InitProducerIDRequest{Version: 1}},
		`"1": {"only": "leader-epoch"}`:   {readAt(11, 0), readAt(11, -1)},
		`"11": {"only": "member"}`:        {&kmsg.JoinGroupRequest{Version: 9, MemberID: "m"}, &kmsg.JoinGroupRequest{Version: 9}},
		`"12": {"only": "static-member"}`: {&kmsg.HeartbeatRequest{Version: 4, InstanceID: new("i")}, &kmsg.HeartbeatRequest{Version: 4}},
	} {
		r := newRule(t, `"apis": [0, 1, 11, 12, 22, 26], "do": "error", "errorCases": {`+errorCase+`}`)
		if r.take(parse(t, frameOf(each.selected))) == nil {
			t.Errorf("%s: did not select %+v", errorCase, each.selected)
		}
		if r.take(parse(t, frameOf(each.spared))) != nil {
			t.Errorf("%s: selected %+v", errorCase, each.spared)
		}
	}
}

const afterAppend = `"apis": [0, 8], "do": "error", "error": 7, "times": 1,
	"errorCases": {"0": {"effect": "appended"}, "8": {"effect": "appended"}}`

func produceResponse(version, first, second int16) string {
	result := func(partition int32, code int16) fields {
		return fields{partition, code, int64(100), int64(-1), since(5, int64(0)), since(8, array{}), since(8, nullText{})}
	}
	topic := fields{until(12, "orders"), since(13, topicID), array{result(2, first), result(5, second)}}
	return string(schemas[0].afterHeader(fields{array{topic}, throttle}, version))
}

func TestAnErrorAfterTheAppendLetsTheBrokerWrite(t *testing.T) {
	for version := schemas[0].oldest; version <= schemas[0].newest; version++ {
		r, requests, responses := connect(t, afterAppend)
		write := schemas[0].frame(version)
		requests.write(write)
		response := responseFrame(requests.expectMarked(write), produceResponse(version, 0, 6))
		responses.write(response[:12])
		responses.expectSilence()
		expectTally(t, r, 1, 0)
		responses.write(join(response[12:], responseFrame(8, "next")))
		responses.expect(join(responseFrame(7, produceResponse(version, 7, 6)), responseFrame(8, "next")))
		expectTally(t, r, 1, 1)
	}
}

func TestAnErrorAfterTheAppendLetsTheCoordinatorCommit(t *testing.T) {
	_, requests, responses := connect(t, afterAppend)
	result := func(code int16) string {
		return string(schemas[2].afterHeader(fields{throttle, array{fields{"orders", array{fields{int32(2), code}}}}}, 8))
	}
	requests.write(schemas[2].frame(8))
	responses.write(responseFrame(requests.expectMarked(schemas[2].frame(8)), result(0)))
	responses.expect(responseFrame(7, result(7)))
}

func TestAWriteThatTheBrokerRejectsKeepsItsErrorAndDoesNotCount(t *testing.T) {
	r, requests, responses := connect(t, afterAppend)
	write := schemas[0].frame(9)
	for range 2 {
		requests.write(write)
		responses.write(responseFrame(requests.expectMarked(write), produceResponse(9, 6, 6)))
		responses.expect(responseFrame(7, produceResponse(9, 6, 6)))
		expectTally(t, r, 0, 0)
	}
}

func TestAnUnknownMemberIsRemovedFromItsGroup(t *testing.T) {
	const leaveGroup = 13
	for _, q := range []kmsg.Request{
		&kmsg.HeartbeatRequest{Version: 4, Group: "billing", MemberID: "m"},
		&kmsg.JoinGroupRequest{Version: 5, Group: "billing", MemberID: "m"},
		&kmsg.SyncGroupRequest{Version: 5, Group: "billing", MemberID: "m"},
		&kmsg.OffsetCommitRequest{Version: 8, Group: "billing", MemberID: "m"},
	} {
		r, requests, responses := connect(t, `"apis": [8, 11, 12, 14], "do": "error", "error": 25`)
		r.ErrorCases = map[int16]errorCase{q.Key(): {Effect: "member-removed"}}
		requests.write(frameOf(q))
		id := requests.expectMarked(requestFrame(leaveGroup, 2, 0, "kafka-chaos", classic("billing", "m")))
		responses.write(responseFrame(id, "left"))
		responses.expect(responseFrame(7, string(refuse(parse(t, frameOf(q)), 25))))
	}
}

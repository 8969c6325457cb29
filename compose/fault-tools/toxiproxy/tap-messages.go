// What the tap takes from each message. It keeps no records, and does not decode logins.
package main

import (
	"math"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Any response to another API counts as a success.
var readers = map[kmsg.Key]struct{ request, response func(*message) }{
	kmsg.Produce:                {decoded(readProduce), decoded(readProduced)},
	kmsg.Fetch:                  {decoded(readFetch), decoded(readFetched)},
	kmsg.ListOffsets:            {nil, decoded(readListedOffsets)},
	kmsg.Metadata:               {nil, decoded(readMetadata)},
	kmsg.OffsetCommit:           {decoded(readCommit), decoded(readCommitted)},
	kmsg.OffsetFetch:            {decoded(readOffsetFetch), decoded(readFetchedOffsets)},
	kmsg.FindCoordinator:        {decoded(readFindCoordinator), decoded(readCoordinators)},
	kmsg.JoinGroup:              {decoded(readJoinGroup), readJoined},
	kmsg.Heartbeat:              {nil, leadingError(1)},
	kmsg.LeaveGroup:             {nil, leadingError(1)},
	kmsg.SyncGroup:              {nil, leadingError(1)},
	kmsg.SASLHandshake:          {decoded(readSaslHandshake), leadingError(never)},
	kmsg.ApiVersions:            {readSoftware, nil}, // Its error is a normal part of the negotiation.
	kmsg.InitProducerID:         {decoded(readInitProducerID), decoded(readProducerID)},
	kmsg.OffsetForLeaderEpoch:   {nil, decoded(readEpochOffsets)},
	kmsg.AddPartitionsToTxn:     {nil, decoded(readAddedPartitions)},
	kmsg.AddOffsetsToTxn:        {nil, leadingError(0)},
	kmsg.EndTxn:                 {nil, leadingError(0)},
	kmsg.TxnOffsetCommit:        {decoded(readTxnCommit), decoded(readTxnCommitted)},
	kmsg.SASLAuthenticate:       {nil, leadingError(never)},
	kmsg.ConsumerGroupHeartbeat: {decoded(readGroupHeartbeat), readMemberEpoch},
	kmsg.ShareGroupHeartbeat:    {decoded(readShareHeartbeat), readMemberEpoch},
	kmsg.ShareFetch:             {decoded(readShareFetch), decoded(readShareFetched)},
	kmsg.ShareAcknowledge:       {decoded(readShareAcknowledge), decoded(readShareAcknowledged)},
	kmsg.StreamsGroupHeartbeat:  {decoded(readStreamsHeartbeat), readMemberEpoch},
}

type message struct {
	*call
	talk      *conversation
	data      []byte
	hasFailed bool
}

// parse reads what follows the client id of a request, or the correlation id of a response.
func (c *conversation) parse(q *call, data []byte, isResponse bool) {
	both := readers[kmsg.Key(q.api)]
	read := both.request
	if isResponse {
		read = both.response
	}
	if read == nil {
		return
	}
	m := &message{call: q, talk: c, data: data}
	if read(m); m.hasFailed {
		c.hasGap, q.offsets, q.topics = true, nil, nil
	}
}

func decoded[T any, P bodyPointer[T]](read func(*message, P)) func(*message) {
	return func(m *message) {
		if body := decode[T, P](m.version, m.data); body != nil {
			read(m, body)
		} else {
			m.hasFailed = true
		}
	}
}

const never = math.MaxInt16

// leadingError reads the error code with which a response begins, also in versions that are newer than kmsg.
func leadingError(throttleTimeSince int16) func(*message) {
	return func(m *message) {
		r := openBody(m.data, isFlexible(m.api, m.version))
		r.skipIf(m.version >= throttleTimeSince, 4)
		m.noteError(r.Int16())
		m.hasFailed = !r.Ok()
	}
}

// A client can send this request in a version that is newer than both its broker and kmsg.
func readSoftware(m *message) {
	if m.version < 3 {
		return
	}
	r := openBody(m.data, true)
	software := [2]string{shorten(string(r.readBytes())), shorten(string(r.readBytes()))}
	if m.hasFailed = !r.Ok(); r.Ok() {
		m.talk.software.set(m.clientID, software)
	}
}

func shorten(name string) string {
	const maxBytes = 255
	if len(name) > maxBytes {
		return strings.Clone(name[:maxBytes])
	}
	return name
}

func isSet(text *string) bool { return text != nil && *text != "" }

func (m *message) noteError(code int16) {
	if m.code == 0 {
		m.code = code
	}
}

// forPartitions calls read for the partitions of a topic, which has either a name or an id. An unknown id is a gap.
func forPartitions[P any](m *message, name string, id [16]byte, partitions []P, read func(topic string, partition P)) {
	if name == "" {
		name, _ = m.talk.topicNames.get(id)
	}
	if m.hasFailed = m.hasFailed || name == ""; m.hasFailed {
		return
	}
	name = shorten(name)
	for _, partition := range partitions {
		read(name, partition)
	}
}

func (m *message) describeClient(facts event) {
	if software, isKnown := m.talk.software.get(m.clientID); isKnown {
		facts["software"], facts["version"] = software[0], software[1]
	}
	m.talk.noteClient(m.clientID, facts)
}

// The client of a topic such as _schemas is a schema registry or a monitor, whose settings are not the team's.
func (s source) isInternal() bool { return strings.HasPrefix(s.name, "_") }

func readSaslHandshake(m *message, q *kmsg.SASLHandshakeRequest) {
	if m.version > 0 {
		return
	}
	m.talk.rawRequests = 1
	if strings.HasPrefix(q.Mechanism, "SCRAM") {
		m.talk.rawRequests = 2
	}
}

func readProduce(m *message, q *kmsg.ProduceRequest) {
	// In the header of a record batch.
	const magicAt, producerIDAt = 16, 43
	m.isOneWay = q.Acks == 0
	for _, t := range q.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.ProduceRequestTopicPartition) {
			s := source{topic, p.Partition}
			m.topics = addTopic(m.topics, topic)
			m.talk.used.set(s, true)
			hasID := len(p.Records) > producerIDAt && p.Records[magicAt] >= 2 && int8(p.Records[producerIDAt]) >= 0
			if !s.isInternal() {
				m.describeClient(event{"acks": q.Acks, "produceTimeoutMs": q.TimeoutMillis, "isIdempotent": hasID})
			}
		})
	}
}

func readProduced(m *message, r *kmsg.ProduceResponse) {
	for _, t := range r.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.ProduceResponseTopicPartition) {
			m.noteError(p.ErrorCode)
			m.talk.tell(source{topic, p.Partition}, p.CurrentLeader.LeaderID)
		})
	}
}

func readFetch(m *message, q *kmsg.FetchRequest) {
	m.offsets = map[source]int64{}
	// Within a session, a request names only the partitions that have changed.
	if known, _ := m.talk.sessions.get(fetchSession{m.talk.broker, q.SessionID}); known != nil && q.SessionEpoch > 0 {
		m.offsets = known
	}
	for _, t := range q.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.FetchRequestTopicPartition) {
			m.offsets[source{topic, p.Partition}] = p.FetchOffset
		})
	}
	for _, t := range q.ForgottenTopics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, partition int32) {
			delete(m.offsets, source{topic, partition})
		})
	}
	if m.hasFailed {
		return
	}
	isOfTeam := false
	for s, offset := range m.offsets {
		m.talk.used.set(s, true)
		m.talk.noteFetch(s, m.talk.findGroup(m.clientID), offset, m.fromNs)
		isOfTeam = isOfTeam || !s.isInternal()
	}
	if isOfTeam {
		m.describeClient(event{"fetchWaitMs": q.MaxWaitMillis, "isReadCommitted": q.IsolationLevel == 1})
	}
}

func readFetched(m *message, r *kmsg.FetchResponse) {
	m.noteError(r.ErrorCode)
	if r.SessionID != 0 {
		m.talk.sessions.set(fetchSession{m.talk.broker, r.SessionID}, m.offsets)
	}
	for _, t := range r.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.FetchResponseTopicPartition) {
			m.noteError(p.ErrorCode)
			m.talk.tell(source{topic, p.Partition}, p.CurrentLeader.LeaderID)
		})
	}
}

func readListedOffsets(m *message, r *kmsg.ListOffsetsResponse) {
	for _, t := range r.Topics {
		for _, p := range t.Partitions {
			m.noteError(p.ErrorCode)
		}
	}
}

func readEpochOffsets(m *message, r *kmsg.OffsetForLeaderEpochResponse) {
	for _, t := range r.Topics {
		for _, p := range t.Partitions {
			m.noteError(p.ErrorCode)
		}
	}
}

func readAddedPartitions(m *message, r *kmsg.AddPartitionsToTxnResponse) {
	for _, t := range r.Topics {
		for _, p := range t.Partitions {
			m.noteError(p.ErrorCode)
		}
	}
	// From version 4 on. Those versions are meant for brokers, but a client may use them.
	m.noteError(r.ErrorCode)
	for _, transaction := range r.Transactions {
		for _, t := range transaction.Topics {
			for _, p := range t.Partitions {
				m.noteError(p.ErrorCode)
			}
		}
	}
}

// The errors of single topics are not the outcome of the request, because the client learns the other leaders.
func readMetadata(m *message, r *kmsg.MetadataResponse) {
	m.noteError(r.ErrorCode)
	for _, t := range r.Topics {
		if !isSet(t.Topic) {
			continue
		}
		topic := shorten(*t.Topic)
		if t.TopicID != [16]byte{} {
			m.talk.topicNames.set(t.TopicID, topic)
		}
		for _, p := range t.Partitions {
			m.talk.tell(source{topic, p.Partition}, p.Leader)
		}
	}
}

func (m *message) beginCommit(group string) {
	m.group, m.openWrites = shorten(group), m.talk.openWrites
	m.offsets, m.errors = map[source]int64{}, map[source]int16{}
}

func (m *message) noteCommitted(s source, code int16) {
	m.noteError(code)
	// It is nil if the request could not be read.
	if m.errors != nil {
		m.errors[s] = code
	}
}

func readCommit(m *message, q *kmsg.OffsetCommitRequest) {
	m.beginCommit(q.Group)
	for _, t := range q.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.OffsetCommitRequestTopicPartition) {
			m.offsets[source{topic, p.Partition}] = p.Offset
		})
	}
}

func readCommitted(m *message, r *kmsg.OffsetCommitResponse) {
	for _, t := range r.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.OffsetCommitResponseTopicPartition) {
			m.noteCommitted(source{topic, p.Partition}, p.ErrorCode)
		})
	}
}

func readTxnCommit(m *message, q *kmsg.TxnOffsetCommitRequest) {
	m.beginCommit(q.Group)
	for _, t := range q.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.TxnOffsetCommitRequestTopicPartition) {
			m.offsets[source{topic, p.Partition}] = p.Offset
		})
	}
}

func readTxnCommitted(m *message, r *kmsg.TxnOffsetCommitResponse) {
	for _, t := range r.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.TxnOffsetCommitResponseTopicPartition) {
			m.noteCommitted(source{topic, p.Partition}, p.ErrorCode)
		})
	}
}

func readOffsetFetch(m *message, q *kmsg.OffsetFetchRequest) { m.group = shorten(q.Group) }

func readFetchedOffsets(m *message, r *kmsg.OffsetFetchResponse) {
	// Before version 8, a response is about one group, and does not name it.
	if m.version < 8 {
		group := kmsg.OffsetFetchResponseGroup{Group: m.group, ErrorCode: r.ErrorCode}
		for _, t := range r.Topics {
			topic := kmsg.OffsetFetchResponseGroupTopic{Topic: t.Topic}
			for _, p := range t.Partitions {
				topic.Partitions = append(topic.Partitions, kmsg.OffsetFetchResponseGroupTopicPartition(p))
			}
			group.Topics = append(group.Topics, topic)
		}
		readGroupOffsets(m, group)
	}
	for _, group := range r.Groups {
		readGroupOffsets(m, group)
	}
}

func readGroupOffsets(m *message, g kmsg.OffsetFetchResponseGroup) {
	group, offsets := shorten(g.Group), map[source]int64{}
	for _, t := range g.Topics {
		forPartitions(m, t.Topic, t.TopicID, t.Partitions, func(topic string, p kmsg.OffsetFetchResponseGroupTopicPartition) {
			if m.noteError(p.ErrorCode); p.ErrorCode == 0 {
				offsets[source{topic, p.Partition}] = p.Offset
			}
		})
	}
	if m.noteError(g.ErrorCode); g.ErrorCode != 0 || m.hasFailed {
		return
	}
	for s, offset := range offsets {
		m.talk.note("wire-offset", event{"group": group, "source": s.String(), "offset": offset, "atNs": m.talk.now()}, group, s)
	}
}

func readFindCoordinator(m *message, q *kmsg.FindCoordinatorRequest) {
	m.group, m.keyType = shorten(q.CoordinatorKey), byte(q.CoordinatorType)
}

func readCoordinators(m *message, r *kmsg.FindCoordinatorResponse) {
	tell := func(key string, broker int32, code int16) {
		m.noteError(code)
		if kinds := []int32{ofGroup, ofTransaction}; code == 0 && int(m.keyType) < len(kinds) {
			m.talk.tell(source{key, kinds[m.keyType]}, broker)
		}
	}
	if m.version < 4 {
		tell(m.group, r.NodeID, r.ErrorCode)
	}
	for _, c := range r.Coordinators {
		tell(shorten(c.Key), c.NodeID, c.ErrorCode)
	}
}

func readInitProducerID(m *message, q *kmsg.InitProducerIDRequest) {
	// Not every library sends -1 if it has no id yet.
	_, m.hasProducerID = m.talk.producers.get(q.ProducerID)
	if isSet(q.TransactionalID) {
		m.describeClient(event{"transactionMs": q.TransactionTimeoutMillis})
	}
}

func readProducerID(m *message, r *kmsg.InitProducerIDResponse) {
	m.noteError(r.ErrorCode)
	if _, isKnown := m.talk.producers.get(r.ProducerID); r.ErrorCode != 0 || isKnown {
		return
	}
	m.talk.producers.set(r.ProducerID, true)
	// Without a transaction, a producer that asks for a new epoch gets a new id.
	if !m.hasProducerID {
		m.talk.note("wire-producers", nil).add("created")
	}
}

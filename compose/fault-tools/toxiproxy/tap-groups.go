// What the tap takes from the messages of classic, consumer, streams and share groups.
package main

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func readJoinGroup(m *message, q *kmsg.JoinGroupRequest) {
	// Kafka Connect and schema registries have groups of other types.
	if q.ProtocolType != "consumer" {
		return
	}
	m.group = shorten(q.Group)
	facts := event{"group": m.group, "groupProtocol": "classic", "sessionMs": q.SessionTimeoutMillis, "isStaticMember": isSet(q.InstanceID)}
	if m.version >= 1 {
		facts["rebalanceMs"] = q.RebalanceTimeoutMillis
	}
	m.describeClient(facts)
}

// Only the beginning is read, because the leader's response has the subscriptions of all members.
func readJoined(m *message) {
	r := openBody(m.data, isFlexible(m.api, m.version))
	r.skipIf(m.version >= 2, 4) // throttle time
	m.noteError(r.Int16())
	m.readGeneration(r)
}

// The responses to the heartbeats of consumer, streams and share groups begin alike.
func readMemberEpoch(m *message) {
	r := openBody(m.data, true)
	r.Span(4) // throttle time
	m.noteError(r.Int16())
	r.skipString() // error message
	r.skipString() // member id
	m.readGeneration(r)
}

func (m *message) readGeneration(r scanner) {
	generation := r.Int32()
	if m.hasFailed = !r.Ok(); r.Ok() && m.code == 0 && m.group != "" {
		m.talk.noteGeneration(m.group, generation)
	}
}

func readGroupHeartbeat(m *message, q *kmsg.ConsumerGroupHeartbeatRequest) {
	m.describeMember(q.Group, q.MemberEpoch, event{"groupProtocol": "consumer", "isStaticMember": isSet(q.InstanceID), "rebalanceMs": q.RebalanceTimeoutMillis})
}

func readStreamsHeartbeat(m *message, q *kmsg.StreamsGroupHeartbeatRequest) {
	m.describeMember(q.Group, q.MemberEpoch, event{"groupProtocol": "streams", "isStaticMember": isSet(q.InstanceID), "rebalanceMs": q.RebalanceTimeoutMillis})
}

func readShareHeartbeat(m *message, q *kmsg.ShareGroupHeartbeatRequest) {
	m.describeMember(q.GroupID, q.MemberEpoch, event{"groupProtocol": "share"})
}

func (m *message) describeMember(group string, epoch int32, facts event) {
	m.group = shorten(group)
	// Only the heartbeat with which a member joins has all fields.
	if epoch == 0 {
		facts["group"] = m.group
		m.describeClient(facts)
	}
}

// A share group has no offsets of its own. Its acknowledgements count as commits, and its acquired records as fetches.
func (m *message) beginAcknowledgement(group *string) {
	if group != nil {
		m.beginCommit(*group)
	}
}

func (m *message) noteAcknowledgement(s source, lastOffset int64, types []int8) {
	const accept = 1
	if m.offsets != nil && slices.Contains(types, accept) {
		m.offsets[s] = max(m.offsets[s], lastOffset+1)
	}
}

func readShareFetch(m *message, q *kmsg.ShareFetchRequest) {
	m.beginAcknowledgement(q.GroupID)
	for _, t := range q.Topics {
		forPartitions(m, "", t.TopicID, t.Partitions, func(topic string, p kmsg.ShareFetchRequestTopicPartition) {
			m.talk.used.set(source{topic, p.Partition}, true)
			for _, batch := range p.AcknowledgementBatches {
				m.noteAcknowledgement(source{topic, p.Partition}, batch.LastOffset, batch.AcknowledgeTypes)
			}
		})
	}
}

func readShareFetched(m *message, r *kmsg.ShareFetchResponse) {
	m.noteError(r.ErrorCode)
	for _, t := range r.Topics {
		forPartitions(m, "", t.TopicID, t.Partitions, func(topic string, p kmsg.ShareFetchResponseTopicPartition) {
			s := source{topic, p.Partition}
			m.noteError(p.ErrorCode)
			m.noteCommitted(s, p.AcknowledgeErrorCode)
			for _, acquired := range p.AcquiredRecords {
				m.talk.noteFetch(s, m.group, acquired.FirstOffset, m.talk.now())
				m.talk.noteFetch(s, m.group, acquired.LastOffset+1, m.talk.now())
			}
		})
	}
}

func readShareAcknowledge(m *message, q *kmsg.ShareAcknowledgeRequest) {
	m.beginAcknowledgement(q.GroupID)
	for _, t := range q.Topics {
		forPartitions(m, "", t.TopicID, t.Partitions, func(topic string, p kmsg.ShareAcknowledgeRequestTopicPartition) {
			for _, batch := range p.AcknowledgementBatches {
				m.noteAcknowledgement(source{topic, p.Partition}, batch.LastOffset, batch.AcknowledgeTypes)
			}
		})
	}
}

func readShareAcknowledged(m *message, r *kmsg.ShareAcknowledgeResponse) {
	m.noteError(r.ErrorCode)
	for _, t := range r.Topics {
		forPartitions(m, "", t.TopicID, t.Partitions, func(topic string, p kmsg.ShareAcknowledgeResponseTopicPartition) {
			m.noteCommitted(source{topic, p.Partition}, p.ErrorCode)
		})
	}
}

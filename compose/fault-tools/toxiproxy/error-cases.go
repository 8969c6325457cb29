// For which requests a broker can return an error, and what it has done by then. The cases come from
// src/model/cluster/broker-errors.ts, which explains the fields.
package main

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type errorCase struct {
	Since  int16  `json:"since"`
	Until  *int16 `json:"until"`
	Only   string `json:"only"`
	Effect string `json:"effect"`
}

func (c errorCase) fits(q request) bool {
	if q.version < c.Since || c.Until != nil && q.version > *c.Until {
		return false
	}
	switch c.Only {
	case "acks-all":
		write := decode[kmsg.ProduceRequest](q.version, q.rest)
		return write != nil && write.Acks == -1
	case "idempotent":
		return hasProducerID(q)
	case "transactional":
		return hasTransactionalID(q)
	case "leader-epoch":
		return hasLeaderEpoch(q)
	case "member":
		return readMember(q).id != ""
	case "static-member":
		return readMember(q).instanceID != nil
	}
	return true
}

func hasProducerID(q request) bool {
	write := decode[kmsg.ProduceRequest](q.version, q.rest)
	return write != nil && slices.ContainsFunc(write.Topics, func(t kmsg.ProduceRequestTopic) bool {
		var batch kmsg.RecordBatch
		return len(t.Partitions) > 0 && batch.ReadFrom(t.Partitions[0].Records) == nil && batch.ProducerID >= 0
	})
}

// Produce and InitProducerId both begin with the transactional id.
func hasTransactionalID(q request) bool {
	r := openBody(q.rest, isFlexible(q.api, q.version))
	if r.isFlexible {
		return len(r.CompactNullableBytes()) > 0
	}
	return r.Int16() > 0
}

// A broker does not check the leader epoch of a client that sends -1.
func hasLeaderEpoch(q request) bool {
	read := decode[kmsg.FetchRequest](q.version, q.rest)
	return read != nil && slices.ContainsFunc(read.Topics, func(t kmsg.FetchRequestTopic) bool {
		return len(t.Partitions) > 0 && t.Partitions[0].CurrentLeaderEpoch >= 0
	})
}

type groupMember struct {
	group, id  string
	instanceID *string
}

// readMember returns the sender of a request of the classic group protocol. Its id is empty if it has not joined.
func readMember(q request) groupMember {
	switch kmsg.Key(q.api) {
	case kmsg.JoinGroup:
		if r := decode[kmsg.JoinGroupRequest](q.version, q.rest); r != nil {
			return groupMember{r.Group, r.MemberID, r.InstanceID}
		}
	case kmsg.SyncGroup:
		if r := decode[kmsg.SyncGroupRequest](q.version, q.rest); r != nil {
			return groupMember{r.Group, r.MemberID, r.InstanceID}
		}
	case kmsg.Heartbeat:
		if r := decode[kmsg.HeartbeatRequest](q.version, q.rest); r != nil {
			return groupMember{r.Group, r.MemberID, r.InstanceID}
		}
	case kmsg.OffsetCommit:
		if r := decode[kmsg.OffsetCommitRequest](q.version, q.rest); r != nil {
			return groupMember{r.Group, r.MemberID, r.InstanceID}
		}
	}
	return groupMember{}
}

// chooseForwarded returns the frame that the broker receives for a request that gets the error.
func (c errorCase) chooseForwarded(q request) []byte {
	switch c.Effect {
	case "appended":
		return q.frame
	case "member-removed":
		// The client rejoins with a new id. If the coordinator kept the old one, the rebalance would wait for its session timeout.
		member := readMember(q)
		leave := &kmsg.LeaveGroupRequest{Version: 2, Group: member.group, MemberID: member.id}
		return kmsg.NewRequestFormatter(kmsg.FormatterClientID("kafka-chaos")).AppendRequest(nil, leave, 0)
	}
	return harmlessRequest
}

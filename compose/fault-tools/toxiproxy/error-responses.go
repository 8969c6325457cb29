// Error responses. src/model/cluster/broker-errors.ts lists the same APIs.
package main

import "github.com/twmb/franz-go/pkg/kmsg"

// A refusal returns nil if it cannot read the request, or has no place for the error.
type refusal func(q request, code int16) kmsg.Response

var refusals = map[kmsg.Key]refusal{
	kmsg.Produce:         fromRequest(3, refuseProduce),
	kmsg.Fetch:           fromRequest(4, refuseFetch),
	kmsg.OffsetCommit:    fromRequest(2, refuseOffsetCommit),
	kmsg.FindCoordinator: fromRequest(0, refuseFindCoordinator),
	kmsg.JoinGroup: func(_ request, code int16) kmsg.Response {
		return &kmsg.JoinGroupResponse{ErrorCode: code, Generation: -1, Protocol: new("")}
	},
	kmsg.Heartbeat: func(_ request, code int16) kmsg.Response {
		return &kmsg.HeartbeatResponse{ErrorCode: code}
	},
	kmsg.SyncGroup: func(_ request, code int16) kmsg.Response {
		return &kmsg.SyncGroupResponse{ErrorCode: code}
	},
	kmsg.InitProducerID: func(_ request, code int16) kmsg.Response {
		return &kmsg.InitProducerIDResponse{ErrorCode: code, ProducerID: -1, ProducerEpoch: -1}
	},
	kmsg.AddOffsetsToTxn: func(_ request, code int16) kmsg.Response {
		return &kmsg.AddOffsetsToTxnResponse{ErrorCode: code}
	},
	kmsg.EndTxn: func(_ request, code int16) kmsg.Response {
		return &kmsg.EndTxnResponse{ErrorCode: code, ProducerID: -1, ProducerEpoch: -1}
	},
	kmsg.ConsumerGroupHeartbeat: func(_ request, code int16) kmsg.Response {
		return &kmsg.ConsumerGroupHeartbeatResponse{ErrorCode: code}
	},
	kmsg.ShareGroupHeartbeat: func(_ request, code int16) kmsg.Response {
		return &kmsg.ShareGroupHeartbeatResponse{ErrorCode: code}
	},
}

// refuse returns the part of the response after the correlation id, or nil if it does not know this version of the request.
func refuse(q request, code int16) []byte {
	build := refusals[kmsg.Key(q.api)]
	if build == nil {
		return nil
	}
	response := build(q, code)
	if response == nil || q.version > response.MaxVersion() {
		return nil
	}
	response.SetVersion(q.version)
	return encodeResponse(response)
}

func encodeResponse(response kmsg.Response) []byte {
	var headerTags []byte
	if response.IsFlexible() {
		headerTags = []byte{0}
	}
	return response.AppendTo(headerTags)
}

// fromRequest is for a response that repeats the partitions or the keys of its request.
func fromRequest[T any, P bodyPointer[T]](oldestVersion int16, build func(P, int16) kmsg.Response) refusal {
	return func(q request, code int16) kmsg.Response {
		decoded := decode[T, P](q.version, q.rest)
		if decoded == nil || q.version < oldestVersion {
			return nil
		}
		return build(decoded, code)
	}
}

func refuseProduce(q *kmsg.ProduceRequest, code int16) kmsg.Response {
	response := kmsg.NewPtrProduceResponse()
	for _, t := range q.Topics {
		topic := kmsg.ProduceResponseTopic{Topic: t.Topic, TopicID: t.TopicID}
		for _, p := range t.Partitions {
			partition := kmsg.NewProduceResponseTopicPartition()
			partition.Partition, partition.ErrorCode, partition.BaseOffset = p.Partition, code, -1
			topic.Partitions = append(topic.Partitions, partition)
		}
		response.Topics = append(response.Topics, topic)
	}
	return response
}

// An incremental fetch names only the partitions whose offset has changed. The response ends the fetch session.
func refuseFetch(q *kmsg.FetchRequest, code int16) kmsg.Response {
	if len(q.Topics) == 0 {
		return nil
	}
	response := kmsg.NewPtrFetchResponse()
	for _, t := range q.Topics {
		topic := kmsg.FetchResponseTopic{Topic: t.Topic, TopicID: t.TopicID}
		for _, p := range t.Partitions {
			partition := kmsg.NewFetchResponseTopicPartition()
			partition.Partition, partition.ErrorCode, partition.HighWatermark, partition.RecordBatches = p.Partition, code, -1, []byte{}
			topic.Partitions = append(topic.Partitions, partition)
		}
		response.Topics = append(response.Topics, topic)
	}
	return response
}

func refuseOffsetCommit(q *kmsg.OffsetCommitRequest, code int16) kmsg.Response {
	response := kmsg.NewPtrOffsetCommitResponse()
	for _, t := range q.Topics {
		topic := kmsg.OffsetCommitResponseTopic{Topic: t.Topic, TopicID: t.TopicID}
		for _, p := range t.Partitions {
			topic.Partitions = append(topic.Partitions, kmsg.OffsetCommitResponseTopicPartition{Partition: p.Partition, ErrorCode: code})
		}
		response.Topics = append(response.Topics, topic)
	}
	return response
}

func refuseFindCoordinator(q *kmsg.FindCoordinatorRequest, code int16) kmsg.Response {
	response := &kmsg.FindCoordinatorResponse{ErrorCode: code, NodeID: -1, Port: -1}
	response.Coordinators = make([]kmsg.FindCoordinatorResponseCoordinator, len(q.CoordinatorKeys))
	for index, key := range q.CoordinatorKeys {
		response.Coordinators[index] = kmsg.FindCoordinatorResponseCoordinator{Key: key, ErrorCode: code, NodeID: -1, Port: -1}
	}
	return response
}

// failAfterAppend puts the error into the broker's own response, for each partition that the broker has appended to.
// The other partitions keep their errors. It returns nil if the broker has appended nothing.
func failAfterAppend(api, version int16, content []byte, code int16) []byte {
	hasAppended := false
	fail := func(errorCode *int16) {
		if *errorCode == 0 {
			*errorCode, hasAppended = code, true
		}
	}
	var response kmsg.Response
	switch api {
	case produce:
		if r := decode[kmsg.ProduceResponse](version, content); r != nil {
			response = r
			for _, t := range r.Topics {
				for index := range t.Partitions {
					fail(&t.Partitions[index].ErrorCode)
				}
			}
		}
	case offsetCommit:
		if r := decode[kmsg.OffsetCommitResponse](version, content); r != nil {
			response = r
			for _, t := range r.Topics {
				for index := range t.Partitions {
					fail(&t.Partitions[index].ErrorCode)
				}
			}
		}
	}
	if !hasAppended {
		return nil
	}
	return encodeResponse(response)
}

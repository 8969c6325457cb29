/**
 * The members of streams groups: the StreamsGroupDescribe request (API key 89, version 0, since Kafka 4.1),
 * which @platformatic/kafka lacks.
 * Schema: clients/src/main/resources/common/message/StreamsGroupDescribe*.json in Kafka.
 */
import type { Reader, Writer } from '@platformatic/kafka';
import { defer } from '../../base/defer.ts';
import { platformatic } from './libraries.ts';

export interface StreamsGroup {
  errorCode: number;
  groupId: string;
  groupState: string;
  members: StreamsMember[];
}

interface StreamsMember {
  memberId: string;
  instanceId: string | null;
  /** What its active tasks read. */
  assignment: TopicPartitions[];
}

interface TopicPartitions {
  topic: string;
  partitions: number[];
}

/** The topics that each subtopology reads, by its id. */
type Topology = ReadonlyMap<string, readonly string[]>;

const includeAuthorizedOperations = false;

function createRequest(groups: string[]): Writer {
  return platformatic.Writer.create()
    .appendArray(groups, (writer, group) => writer.appendString(group), true, false)
    .appendBoolean(includeAuthorizedOperations)
    .appendTaggedFields();
}

function parseResponse(_id: number, _key: number, _version: number, reader: Reader): StreamsGroup[] {
  reader.readInt32(); // throttle_time_ms
  return reader.readArray(readGroup);
}

function readGroup(reader: Reader): StreamsGroup {
  const errorCode = reader.readInt16();
  reader.readNullableString(); // error_message
  const [groupId, groupState] = [reader.readString(), reader.readString()];
  reader.readInt32(); // group_epoch
  reader.readInt32(); // assignment_epoch
  const topology = reader.readNullableStruct(() => readTopology(reader)) ?? new Map();
  const members = reader.readArray(() => readMember(reader, topology));
  reader.readInt32(); // authorized_operations
  return { errorCode, groupId, groupState, members };
}

function readTopology(reader: Reader): Topology {
  reader.readInt32(); // epoch
  const subtopologies = reader.readArray(() => {
    const [id, sources] = [reader.readString(), readStrings(reader)];
    readStrings(reader); // repartition_sink_topics
    reader.readArray(readInternalTopic); // state_changelog_topics
    return [id, [...sources, ...reader.readArray(readInternalTopic)]] as const;
  });
  reader.readTaggedFields();
  return new Map(subtopologies);
}

/** @returns its name */
function readInternalTopic(reader: Reader): string {
  const name = reader.readString();
  reader.readInt32(); // partitions
  reader.readInt16(); // replication_factor
  reader.readArray(readKeyValue); // topic_configs
  return name;
}

function readMember(reader: Reader, topology: Topology): StreamsMember {
  const memberId = reader.readString();
  reader.readInt32(); // member_epoch
  const instanceId = reader.readNullableString();
  reader.readNullableString(); // rack_id
  reader.readString(); // client_id
  reader.readString(); // client_host
  reader.readInt32(); // topology_epoch
  reader.readString(); // process_id
  reader.readNullableStruct(() => skipEndpoint(reader));
  reader.readArray(readKeyValue); // client_tags
  reader.readArray(readTaskOffset); // task_offsets
  reader.readArray(readTaskOffset); // task_end_offsets
  const assignment = readAssignment(reader, topology);
  readAssignment(reader, topology); // target_assignment
  reader.readBoolean(); // is_classic
  return { memberId, instanceId, assignment };
}

/** @returns the partitions of the active tasks. A task reads the same partition of each of its topics */
function readAssignment(reader: Reader, topology: Topology): TopicPartitions[] {
  const readTasks = (): TopicPartitions[] => {
    const topics = topology.get(reader.readString()) ?? [];
    const partitions = reader.readArray(() => reader.readInt32(), true, false);
    return topics.map((topic) => ({ topic, partitions }));
  };
  const active = reader.readArray(readTasks).flat();
  reader.readArray(readTasks); // standby_tasks
  reader.readArray(readTasks); // warmup_tasks
  reader.readTaggedFields();
  return active;
}

function skipEndpoint(reader: Reader): void {
  reader.readString(); // host
  reader.readInt16(); // port
  reader.readTaggedFields();
}

const readStrings = (reader: Reader): string[] => reader.readArray(() => reader.readString(), true, false);
const readKeyValue = (reader: Reader): string[] => [reader.readString(), reader.readString()];
const readTaskOffset = (reader: Reader): unknown[] => [
  reader.readString(),
  reader.readInt32(),
  reader.readInt64(),
];

export const streamsGroupDescribeV0 = defer(() => ({
  api: platformatic.createAPI<[groups: string[]], StreamsGroup[]>(89, 0, createRequest, parseResponse),
}));

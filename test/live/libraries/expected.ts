/**
 * What each service does with its library's defaults, if an outage may last 30 s. A model derived the answers
 * from the source of the libraries, independently of kafka-chaos's own estimates.
 *
 * Kafka has new leaders and a new coordinator after about 9 s. Each broker leads one partition of each topic,
 * and the broker that hangs is not the coordinator. The bootstrap address of a dead broker refuses
 * connections. A commit renews a session, so a dead member stays for its whole session timeout.
 */
import type { ServiceLibrary } from '../../../src/model/cluster/libraries/index.ts';

export const experiments = ['broker-hangs', 'coordinator-crashes', 'service-crashes'] as const;
export type ExperimentName = (typeof experiments)[number];

export interface Answer {
  /** `borderline` depends on timing, or on which broker fails. */
  colour: 'green' | 'red' | 'borderline';
  /** The kinds that can be true, the most likely first. A failed run must name at least one. */
  causes: string[];
  why: string;
  /** The settings that decide the length of the stall. */
  settings: string[];
  source: string;
}

type Answers = Record<ExperimentName, Answer>;

const recovers = (why: string, source: string): Answer => ({
  colour: 'green',
  causes: [],
  why,
  settings: [],
  source,
});

const waitsForSession = (setting: string, seconds: number, source: string): Answer => ({
  colour: seconds < 30 ? 'green' : 'red',
  causes: ['long-session'],
  why: `The new consumer waits ${seconds} s, until the session of the killed one expires.`,
  settings: [setting],
  source,
});

const java: Answers = {
  'broker-hangs': {
    colour: 'red',
    causes: ['silent-broker'],
    why: 'Produce and Fetch time out after 30 s. Only then does the client ask for the new leader.',
    settings: ['request.timeout.ms'],
    source: 'NetworkClient.handleTimedOutRequests',
  },
  'coordinator-crashes': recovers(
    'commitSync looks for the coordinator for up to 60 s, and the consumer keeps its member id.',
    'ConsumerCoordinator.commitOffsetsSync',
  ),
  'service-crashes': waitsForSession('session.timeout.ms', 45, 'ConsumerConfig'),
};

export const expected: Record<ServiceLibrary, Answers> = {
  java,
  // Spring changes none of these timeouts, and also commits with commitSync.
  spring: java,
  librdkafka: {
    'broker-hangs': {
      colour: 'red',
      causes: ['silent-broker', 'needs-broker'],
      why: 'Produce and Fetch time out after 60 s. A new connection to the same broker can take 30 s more.',
      settings: ['socket.timeout.ms', 'socket.connection.setup.timeout.ms'],
      source: 'rdkafka_broker.c: rd_kafka_broker_timeout_scan',
    },
    'coordinator-crashes': recovers(
      'It commits in the background, and asks for the coordinator as soon as the connection is closed.',
      'rdkafka_cgrp.c: rd_kafka_cgrp_serve',
    ),
    'service-crashes': waitsForSession('session.timeout.ms', 45, 'CONFIGURATION.md'),
  },
  kafkajs: {
    'broker-hangs': {
      colour: 'red',
      causes: ['needs-broker', 'stale-broker', 'silent-broker'],
      why:
        'Produce times out after 30 s, but a timeout refreshes no metadata. So all five retries go to the ' +
        'same broker. A shorter request timeout alone does not help.',
      settings: ['requestTimeout', 'metadataMaxAge'],
      source: 'producer/sendMessages.js; cluster/brokerPool.js: refreshMetadataIfNecessary',
    },
    'coordinator-crashes': {
      colour: 'borderline',
      causes: ['backoff', 'long-session', 'slow-rebalance', 'stale-broker', 'needs-broker'],
      why:
        'Five retries last about as long as the failover. If they run out, the consumer pauses for about ' +
        '10 s, and joins as a new member, which can have to wait 30 s for the old one.',
      settings: ['retry.retries', 'retry.maxRetryTime', 'sessionTimeout'],
      source: 'retry/defaults.js; consumer/index.js: onCrash',
    },
    'service-crashes': waitsForSession('sessionTimeout', 30, 'consumer/index.js'),
  },
  platformatic: {
    'broker-hangs': {
      colour: 'borderline',
      causes: ['silent-broker', 'needs-broker'],
      why:
        'Produce and Fetch time out after 30 s. If the broker is the first bootstrap address, each refresh ' +
        'of the metadata also goes to it first, and the producer tries no other broker.',
      settings: ['requestTimeout'],
      source: 'network/connection.js: #onRequestTimeout; clients/base/base.js: kGetBootstrapConnection',
    },
    'coordinator-crashes': recovers(
      'The stream fails after three retries, but the next stream of the same consumer keeps the member id.',
      'clients/consumer/consumer.js: #performGroupOperation, #performConsume',
    ),
    'service-crashes': waitsForSession('sessionTimeout', 60, 'clients/consumer/options.js'),
  },
  'kafka-python': {
    'broker-hangs': {
      colour: 'red',
      causes: ['silent-broker'],
      why: 'Produce and Fetch time out after 30 s. The closed connection then causes a metadata refresh.',
      settings: ['request_timeout_ms'],
      source: 'net/connection.py: _send_request; net/manager.py: get_connection',
    },
    'coordinator-crashes': recovers(
      'commit looks for the coordinator every 100 ms for up to 30 s, and the producer retries for 120 s.',
      'coordinator/consumer.py: _commit_offsets_sync_async',
    ),
    'service-crashes': waitsForSession('session_timeout_ms', 45, 'consumer/group.py: DEFAULT_CONFIG'),
  },
  aiokafka: {
    'broker-hangs': {
      colour: 'red',
      causes: ['silent-broker', 'stale-broker', 'needs-broker'],
      why:
        'Produce and Fetch time out after 40 s. The retry or the metadata request can connect to the same ' +
        'broker again, which takes another 40 s and blocks all other new connections.',
      settings: ['request_timeout_ms'],
      source: 'client.py: send, _metadata_update, _get_conn',
    },
    'coordinator-crashes': recovers(
      'commit asks a random broker for the coordinator every 100 ms, and the producer retries for 40 s.',
      'consumer/group_coordinator.py: ensure_coordinator_known',
    ),
    'service-crashes': waitsForSession('session_timeout_ms', 10, 'consumer/consumer.py'),
  },
  sarama: {
    'broker-hangs': {
      colour: 'red',
      causes: ['silent-broker'],
      why: 'Produce and Fetch time out after 30 s. A metadata request to the same broker can take 30 s more.',
      settings: ['Net.ReadTimeout'],
      source: 'broker.go: readFull; client.go: LeastLoadedBroker',
    },
    'coordinator-crashes': recovers(
      'Failed heartbeats end the session. The service calls Consume again, which keeps the member id.',
      'consumer_group_session.go: heartbeatLoop; consumer_group.go: joinSync',
    ),
    'service-crashes': waitsForSession('Consumer.Group.Session.Timeout', 10, 'config.go: NewConfig'),
  },
  'franz-go': {
    'broker-hangs': {
      colour: 'green',
      causes: ['silent-broker'],
      why: 'Fetch times out after 15 s, and Produce after 20 s. Metadata from the same broker makes it 25 s.',
      settings: ['RequestTimeoutOverhead', 'ProduceRequestTimeout', 'FetchMaxWait'],
      source: 'pkg/kgo: connTimeouter.timeouts',
    },
    'coordinator-crashes': recovers(
      'It commits in the background, and its retries and metadata requests are at most 5 s apart.',
      'pkg/kgo/config.go: defaultCfg',
    ),
    'service-crashes': waitsForSession('SessionTimeout', 45, 'pkg/kgo/config.go: defaultCfg'),
  },
  'kafka-go': {
    'broker-hangs': {
      colour: 'borderline',
      causes: ['needs-broker', 'silent-broker'],
      why:
        'Produce and Fetch time out after 10 s, once or twice. But the reader asks the first bootstrap ' +
        'address for the leader, without a deadline. If that broker hangs, no setting helps.',
      settings: ['WriteTimeout', 'MaxWait'],
      source: 'writer.go: produce; reader.go: read, initialize; dialer.go: LookupPartition',
    },
    'coordinator-crashes': {
      colour: 'borderline',
      causes: ['long-session', 'slow-rebalance'],
      why:
        'If it tries to join before the new coordinator is ready, it forgets its member id, and waits 30 s ' +
        'for its own old session.',
      settings: ['SessionTimeout', 'JoinGroupBackoff'],
      source: 'consumergroup.go: ConsumerGroup.run',
    },
    'service-crashes': waitsForSession('SessionTimeout', 30, 'consumergroup.go: defaultSessionTimeout'),
  },
};

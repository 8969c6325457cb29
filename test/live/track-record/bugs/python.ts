import type { Bug } from '../bug.ts';

export const python: Bug[] = [
  {
    id: 'kafka-python-2628',
    report: 'https://github.com/dpkp/kafka-python/issues/2628',
    library: 'kafka-python',
    version: '2.2.7',
    symptom:
      'If its committed offsets come later than the poll timeout, the consumer reads the whole topic again.',
    source:
      'consumer/group.py: _update_fetch_positions resets positions although the fetch of committed offsets timed out (PR 2629)',
    experiment: 'coordinator-is-slow',
    broken: ['restart-resumes'],
    causes: ['rewind'],
    fix: { version: '2.2.9' },
  },
  {
    id: 'kafka-python-2672',
    report: 'https://github.com/dpkp/kafka-python/pull/2672',
    library: 'kafka-python',
    version: '2.2.16',
    symptom:
      'An idle consumer without auto-commit stops its heartbeats and uses a whole core once it loses its coordinator.',
    source:
      'coordinator/base.py: HeartbeatThread._run_once waits for a connection that nobody opens (PR 2695)',
    experiment: 'broker-stops-while-idle',
    causes: ['consumer-stopped'],
    fix: { version: '2.2.17' },
    miss: 'The next inputs came out in time, and kafka-chaos does not judge CPU usage.',
  },
  {
    id: 'kafka-python-3106',
    report: 'https://github.com/dpkp/kafka-python/issues/3106',
    library: 'kafka-python',
    version: '3.0.5',
    symptom:
      'After a change of leader, the consumer validates its position for ever and no longer reads the partition.',
    source:
      'consumer/subscription_state.py: maybe_validate_position compares the epoch of the last record, which validation never raises (PR 3107)',
    experiment: 'leaders-move-during-backlog',
    broken: ['no-stuck-partition'],
    causes: ['stopped-fetching'],
    fix: { version: '3.0.6' },
  },
  {
    id: 'kafka-python-3131',
    report: 'https://github.com/dpkp/kafka-python/issues/3131',
    library: 'kafka-python',
    version: '3.0.8',
    symptom:
      'With a rebalance listener, the partitions that a consumer keeps in a rebalance are never read again.',
    source: 'consumer/subscription_state.py: assign_from_subscribed leaves _pending_revocation set (PR 3132)',
    program: 'kafka-python-listener',
    consumer: { metadata_max_age_ms: '10000' },
    keys: { set: ['consumer:metadata.max.age.ms=10000'] },
    experiment: 'partitions-are-added',
    broken: ['no-stuck-partition'],
    causes: ['stopped-fetching'],
    fix: { version: '3.0.9' },
  },
  {
    id: 'librdkafka-4425',
    report: 'https://github.com/confluentinc/librdkafka/issues/4425',
    library: 'librdkafka',
    version: '2.2.0',
    symptom: 'After two quick leader changes, the consumer validates its offset with an old epoch for ever.',
    source: 'rdkafka_topic.c: rd_kafka_toppar_leader_update ignores a new epoch in VALIDATE_EPOCH_WAIT',
    experiment: 'leaders-move-during-backlog',
    causes: ['repeated-error'],
    fix: { version: '2.3.0' },
    miss: 'By the source, the second change must come during a validation, which takes milliseconds.',
  },
  {
    id: 'librdkafka-4844',
    report: 'https://github.com/confluentinc/librdkafka/issues/4844',
    library: 'librdkafka',
    version: '2.13.0',
    symptom:
      'An end-of-partition event advances the committed offset, so a deployment skips one record per partition.',
    source: 'rdkafka_queue.c: rd_kafka_q_serve_rkmessages stores offset + 1 for EOF events too',
    consumer: {
      'enable.partition.eof': 'true',
      'enable.auto.offset.store': 'true',
      'fetch.wait.max.ms': '10',
    },
    experiment: 'service-is-deployed',
    broken: ['no-loss'],
    causes: ['early-commit', 'skipped-record'],
    fix: { version: '2.13.2' },
  },
];

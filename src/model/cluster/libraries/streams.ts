/**
 * Kafka Streams has the timeouts of the Java client. But it polls, sends and commits by itself, so its users
 * need its own settings.
 */
import type { Library } from './library.ts';

/** Before Kafka 4.0, two of the exception handlers had a prefix. */
const nameHandler = (stage: string): string =>
  `${stage}.exception.handler (default.${stage}.exception.handler before 4.0)`;

export const streams = {
  title: 'Kafka Streams',
  clientId: /-StreamThread-\d+-/,
  remedies: {
    'use-transactions': 'set processing.guarantee=exactly_once_v2, which does all of this',
    'await-send': 'write the output with to(), and not with a producer of your own',
    'commit-after-handling':
      'finish the work before the processor returns, or keep the record in a state store that has a changelog',
    'retry-send': 'check that producer.delivery.timeout.ms and task.timeout.ms outlast a failover',
    'keep-failed-send': `check that ${nameHandler('production')} does not continue after an error`,
    'keep-failed-record': `check that neither processing.exception.handler nor ${nameHandler('deserialization')} continues after an error that a retry would fix`,
    'acks-all': 'set producer.acks=all',
    'keep-order': 'check that producer.enable.idempotence is true',
    'start-at-earliest': 'check that auto.offset.reset and the reset policy in Consumed are earliest',
    'close-on-shutdown': 'call KafkaStreams.close() in a shutdown hook',
    'leave-group':
      'a closed instance stays in its group with the classic protocol. Since 4.2, pass close() the CloseOptions with LEAVE_GROUP. In earlier versions, leaveGroup(true) works only with a group.instance.id, so lower session.timeout.ms instead',
    'commit-on-revoke': 'lower commit.interval.ms',
    'slow-handler': 'lower max.poll.records, or raise max.poll.interval.ms',
    'restart-consumer': 'use setStateListener() to exit when the state becomes ERROR',
    'survive-error': 'pass setUncaughtExceptionHandler() a handler that returns REPLACE_THREAD',
    'skip-invalid': `set ${nameHandler('deserialization')} to LogAndContinueExceptionHandler. If your own code parses the record, catch the error there, or set processing.exception.handler (since 3.9)`,
    'refresh-metadata': 'lower metadata.max.age.ms',
  },
} as const satisfies Pick<Library, 'title' | 'clientId' | 'remedies'>;

import { java } from './java.ts';
import type { Library } from './library.ts';

const retryForEver =
  'check that the DefaultErrorHandler has a BackOff without a limit, because by default it skips a record after ten attempts';

/** Spring Kafka uses the Java client, so requests do not tell the two apart. */
export const spring: Library = {
  title: 'Spring Kafka',
  settings: java.settings,
  remedies: {
    'use-transactions': 'set spring.kafka.producer.transaction-id-prefix',
    'await-send': 'call .join() on the result of KafkaTemplate.send()',
    'rewind-after-failed-send':
      'let the exception of KafkaTemplate.send().join() propagate from the listener, so that the error handler seeks back to the record',
    'commit-after-handling': 'finish the work before the listener returns or calls acknowledge()',
    'retry-send': retryForEver,
    'keep-failed-record': retryForEver,
    'acks-all': 'set spring.kafka.producer.acks=all',
    'read-committed': 'set spring.kafka.consumer.isolation-level=read_committed',
    'start-at-earliest': 'check that spring.kafka.consumer.auto-offset-reset is earliest',
    'close-on-shutdown': 'check that SIGTERM reaches the JVM, which then stops the listeners',
    'commit-on-revoke': 'acknowledge each record before the listener returns, if you use a manual AckMode',
    'restart-consumer':
      'a listener stops after an authentication or authorization error, unless authExceptionRetryInterval is set',
    'skip-invalid': 'check that the deserializer is wrapped in an ErrorHandlingDeserializer',
  },
};

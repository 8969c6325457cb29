import { expect, test } from 'vitest';
import {
  createErrorReader,
  identifyError,
  type LoggedError,
  quoteError,
} from '../../../src/model/cluster/logged-errors.ts';
import { isRoutineError } from '../../../src/model/cluster/routine-errors.ts';

const time = '[2026-01-31T12:00:00,000]';

function read(...lines: string[]) {
  const errors: LoggedError[] = [];
  const reader = createErrorReader((error) => errors.push(error));
  for (const line of lines) reader.addLine(line);
  reader.flush();
  return errors;
}

const crash = [
  'ERROR Encountered fatal fault: Error starting LogManager (org.apache.kafka.server.fault.Handler)',
  'java.util.concurrent.ExecutionException: wrapped',
  '\tat kafka.log.LogManager.startup(LogManager.scala:1)',
  'Caused by: java.lang.RuntimeException: no topic ID',
  '\t... 5 more',
];
const parsedCrash = {
  logger: 'org.apache.kafka.server.fault.Handler',
  message: 'Encountered fatal fault: Error starting LogManager',
  cause: 'java.lang.RuntimeException: no topic ID',
  isFatal: true,
};

test('an error has its logger and the root of its stack trace, and a warning is no error', () => {
  const warning = [`${time} WARN Connection lost (kafka.Client)`, 'java.io.IOException: reset'];
  expect(read(`${time} ${crash[0]}`, ...crash.slice(1), ...warning)).toEqual([parsedCrash]);
  expect(quoteError(parsedCrash)).toBe(
    '"Encountered fatal fault: Error starting LogManager: RuntimeException: no topic ID"',
  );
});

test('on an attached node, every line has a time, and the first one has two', () => {
  const lines = [`[2026-01-31 13:00:00,000] ${crash[0]}`, ...crash.slice(1)];
  expect(read(...lines.map((line) => `${time} ${line}`))).toEqual([parsedCrash]);
});

test('a level in the text of a message makes no error', () => {
  expect(read(`${time} INFO Completed request with ERROR code 0 (kafka.request.logger)`)).toEqual([]);
});

test.for([
  [
    `${time} ERROR [kafka-log-cleaner-thread-0]: Error due to (kafka.log.LogCleaner)`,
    'kafka-log-cleaner-thread-0',
  ],
  [
    `${time} ERROR Uncaught exception in thread 'data-plane-1': (org.apache.kafka.KafkaThread)`,
    'data-plane-1',
  ],
  [
    `${time} 2026-01-31 12:00:00,000 ERROR [fetcher-1]: Error due to (kafka.server.Fetcher) [fetcher-1]`,
    'fetcher-1',
  ],
  [`${time} 2026-01-31 12:00:00 ERROR [fetcher-2] Fetcher:76 - [fetcher-2]: Error due to`, 'fetcher-2'],
  ['Exception in thread "sender" java.lang.Error: 1\n\tat kafka.server.Sender.run(Sender.scala:1)', 'sender'],
  ['Exception in thread "agent" java.lang.Error: 1\n\tat com.vendor.Agent.run(Agent.java:1)', undefined],
  [`${time} [ERROR] 2026-01-31 12:00:00.000 [reaper-1] Reaper - [reaper-1]: Error due to`, 'reaper-1'],
  [`${time} [2026-01-31 12:00:00,000] [ERROR] [reaper-2]: Error due to (Reaper)`, 'reaper-2'],
  [`${time} {"level":"ERROR","logger_name":"kafka.Reaper","message":"[reaper-3]: Error due to"}`, 'reaper-3'],
  [`${time} {"log.level":"error","message":"Uncaught exception in thread 'reaper-4':"}`, 'reaper-4'],
  [
    `${time} WARN [MetadataLoader id=1] event handler thread exiting with exception (org.apache.kafka.queue.KafkaEventQueue)`,
    'MetadataLoader id=1',
  ],
  [
    `${time} ERROR [group-coordinator-event-processor-0]: Exiting with exception. (org.apache.kafka.A$Thread)`,
    'group-coordinator-event-processor-0',
  ],
  [`${time} ERROR Uncaught exception in scheduled task 'flush' (kafka.utils.KafkaScheduler)`, undefined],
])('%s', ([line, thread]) => {
  expect(read(...line!.split('\n')).map(({ deadThread }) => deadThread)).toEqual([thread]);
});

test('a thread that ends during the shutdown is not dead', () => {
  const [error] = read(
    `${time} INFO Terminating process due to signal SIGTERM (org.apache.kafka.common.utils.LoggingSignalHandler)`,
    `${time} ERROR [reaper]: Error due to (kafka.server.Reaper)`,
  );
  expect(error).toEqual({ logger: 'kafka.server.Reaper', message: '[reaper]: Error due to' });
});

test.for([
  ['Registered signal handlers for TERM, INT, HUP', 'reaper'],
  ['[BrokerServer id=1] Transition from SHUTDOWN to STARTING', 'reaper'],
  ['[KafkaServer id=1] started', 'reaper'],
  ['[KafkaServer id=1] Starting controlled shutdown', undefined],
])('only a new start ends a shutdown: %s', ([message, thread]) => {
  const [error] = read(
    `${time} INFO [KafkaServer id=1] shutting down (kafka.server.KafkaServer)`,
    `${time} INFO ${message} (kafka.A)`,
    `${time} ERROR [reaper]: Error due to (kafka.server.Reaper)`,
  );
  expect(error!.deadThread).toBe(thread);
});

test.for([
  { stack_trace: crash.slice(1).join('\n') },
  { exception: { stacktrace: crash.slice(1).join('\n') } },
  { thrown: { name: 'a.Wrapper', cause: { name: 'java.lang.RuntimeException', message: 'no topic ID' } } },
])('an error in JSON has the root of its stack trace: %j', (trace) => {
  const { logger, message } = parsedCrash;
  expect(read(JSON.stringify({ level: 'ERROR', loggerName: logger, message, ...trace }))).toEqual([
    parsedCrash,
  ]);
});

test.for([
  '# There is insufficient memory for the Java Runtime Environment to continue.',
  '#  SIGSEGV (0xb) at pc=0x00007f, pid=1, tid=7',
  'Error: Could not create the Java Virtual Machine.',
  'Exception in thread "main" java.lang.NoClassDefFoundError: a/B',
])('what the JVM prints itself is fatal: %s', (line) => {
  expect(read(line)).toEqual([expect.objectContaining({ logger: '', isFatal: true })]);
});

test('errors that differ only in their node, partition and numbers are of one kind', () => {
  const kinds = read(
    `${time} ERROR [Broker id=1] Expected partition orders-0 with id 7 to exist (state.change.logger)`,
    `${time} ERROR [Broker id=2] Expected partition bills-3 with id 9 to exist (state.change.logger)`,
    `${time} ERROR [Broker id=2] Unable to start fetching bills-3 (state.change.logger)`,
  ).map(identifyError);
  expect(new Set(kinds).size).toBe(2);
});

test('a refused write is routine, unless it ends a thread', () => {
  const error = {
    logger: 'kafka.A',
    message: 'Error',
    cause: 'org.apache.kafka.common.errors.NotEnoughReplicasException: 1',
  };
  expect([error, { ...error, deadThread: 'a' }, parsedCrash].map(isRoutineError)).toEqual([
    true,
    false,
    false,
  ]);
});

test('a line of ten megabytes is cut', () => {
  const [error] = read(`${time} ERROR ${'a. ('.repeat(2_500_000)} (kafka.A)`, `a.${'b.'.repeat(5_000_000)}`);
  expect(JSON.stringify(error).length).toBeLessThan(1_000);
});

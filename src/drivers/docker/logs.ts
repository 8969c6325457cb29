import { createInterface } from 'node:readline';
import { PassThrough, type Readable } from 'node:stream';
import type { Container } from 'dockerode';
import { configurationDirectory } from './configuration.ts';
import type { ContainerFile } from './tar.ts';

/**
 * For the `HostConfig` of a container: an engine can have a default driver whose logs nobody can read, such
 * as `none`.
 */
export const readableLog = { LogConfig: { Type: 'json-file', Config: {} } } as const;

/**
 * Yields the lines of a container's standard output and error until the container stops or `signal` aborts.
 * @param sinceSeconds UNIX time in seconds; only later lines are yielded
 */
export async function* followLog(
  container: Container,
  signal?: AbortSignal,
  sinceSeconds = 0,
  { timestamps = false } = {},
): AsyncGenerator<string> {
  const raw = (await container.logs({
    follow: true,
    stdout: true,
    stderr: true,
    since: sinceSeconds,
    timestamps,
  })) as unknown as Readable;
  const text = new PassThrough();
  container.modem.demuxStream(raw, text, text);
  const stop = () => {
    raw.destroy();
    text.end();
  };
  raw.once('end', stop).once('error', stop);
  signal?.addEventListener('abort', stop, { once: true });
  if (signal?.aborted) stop();
  try {
    yield* createInterface({ input: text, crlfDelay: Number.POSITIVE_INFINITY });
  } finally {
    signal?.removeEventListener('abort', stop);
    stop();
  }
}

/**
 * Reads the whole log of a container, from before its restarts too. Docker puts a binary header before each
 * chunk.
 */
export async function readLog(container: Container): Promise<string> {
  return (await container.logs({ follow: false, stdout: true, stderr: true })).toString('utf8');
}

/**
 * The logging configuration of a Kafka version, and the JVM option that names its file: Log4j 1 (reload4j) up
 * to 3.x, Log4j 2 from 4.0. Kafka's default configuration writes the logs of controllers and of state changes
 * to files only.
 */
export function loggingFor(
  kafkaVersion: string,
  folder = configurationDirectory,
): { option: string; file: ContainerFile } {
  const [option, name, content] =
    Number(kafkaVersion.split('.')[0]) >= 4
      ? ['-Dlog4j2.configurationFile=', `${folder}/log4j2.properties`, log4j2]
      : ['-Dlog4j.configuration=file:', `${folder}/log4j.properties`, log4j1];
  return { option: `${option}${name}`, file: { name, content } };
}

/** Both formats write the same line: UTC time with milliseconds, level, message, logger. */
const log4j1 = `log4j.rootLogger=INFO, stdout
log4j.appender.stdout=org.apache.log4j.ConsoleAppender
log4j.appender.stdout.layout=org.apache.log4j.EnhancedPatternLayout
log4j.appender.stdout.layout.ConversionPattern=[%d{yyyy-MM-dd'T'HH:mm:ss,SSS}{UTC}] %p %m (%c)%n
log4j.logger.state.change.logger=INFO
log4j.logger.kafka.controller=INFO
log4j.logger.org.apache.kafka.controller=INFO
`;

const log4j2 = `status=error
appender.stdout.type=Console
appender.stdout.name=stdout
appender.stdout.layout.type=PatternLayout
appender.stdout.layout.pattern=[%d{yyyy-MM-dd'T'HH:mm:ss,SSS}{UTC}] %p %m (%c)%n
rootLogger.level=info
rootLogger.appenderRef.stdout.ref=stdout
logger.stateChange.name=state.change.logger
logger.stateChange.level=info
logger.controller.name=org.apache.kafka.controller
logger.controller.level=info
`;

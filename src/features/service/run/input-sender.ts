import { availableParallelism } from 'node:os';
import { describeEnding, type LaunchCommand } from '../../../base/launch.ts';
import { lastLines } from '../../../base/run-command.ts';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { formatDuration } from '../../../base/text/words.ts';
import type { Attempt } from '../../../kafka/requests/attempt.ts';
import { type KeyedProducer, openKeyedProducer } from '../../../kafka/requests/keyed-producer.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { namePartition } from '../../../model/cluster/partitions.ts';
import { parseCommand } from '../command.ts';
import { answerWithinMs, commandInlet, commandSource, type Endpoint, maxOpenRequests } from '../endpoint.ts';
import { type CommandContext, launchCommand } from './launch-command.ts';
import type { RecordFormat, ServiceRecord } from './records.ts';
import { describeRequestError, describeResponse, sendHttp } from './send-http.ts';
import { fillVariables } from './template.ts';
import type { ServiceTopic } from './topics.ts';

type InputRecord = ServiceRecord & { topic: string };

export interface InputSender {
  /** Who acknowledges the inputs. */
  name: string;
  /** For each source. Each attempt needs a connection, so further inputs are left out in an outage. */
  maxInFlight: number;
  place(record: InputRecord): { source: string; partition: number };
  send(record: InputRecord & { partition: number }, number: number): Promise<Attempt>;
  /** Moves some keys to these new partitions. An API chooses its partitions itself. */
  usePartitions?(added: readonly string[]): void;
  /** Forgets the leaders, after a topic was replaced. */
  reconnect?(): Promise<void>;
  close(): Promise<void>;
}

export async function openTopicSender(access: Access, topics: readonly ServiceTopic[]): Promise<InputSender> {
  const sizes = new Map(topics.map(({ name, firstOffsets }) => [name, firstOffsets.size]));
  const connect = (): Promise<KeyedProducer> => openKeyedProducer(access, 'kafka-chaos-input', sizes);
  let producer = await connect();
  /** For each new partition, the keys of the old one that it relieves, and whether each has moved. */
  const splits = new Map<string, Map<string, boolean>>();
  /** Every second key moves. By their hashes, all keys could leave a partition, which would look stuck. */
  const choosePartition = (record: InputRecord): number => {
    const old = producer.choosePartition(record);
    const [added, key] = [old + sizes.get(record.topic)!, record.key.toString('hex')];
    const keys = splits.get(namePartition(record.topic, added));
    if (keys?.has(key) === false) keys.set(key, keys.size % 2 === 1);
    return keys?.get(key) ? added : old;
  };
  return {
    name: 'Kafka',
    maxInFlight: 16,
    place(record) {
      const partition = choosePartition(record);
      return { source: namePartition(record.topic, partition), partition };
    },
    send: (record) => producer.send(record),
    usePartitions(added) {
      for (const source of added) splits.set(source, new Map());
    },
    async reconnect() {
      await producer.close();
      producer = await connect();
    },
    close: () => producer.close(),
  };
}

/** Only a 2xx status is an acknowledgement. Any other status is a refusal, and no answer is neither. */
export function openHttpSender(
  { method, url }: Endpoint,
  format: Pick<RecordFormat, 'fill' | 'returned'>,
  { reach, variables, signal }: CommandContext & { signal: AbortSignal },
  renewTokens: () => void,
): InputSender {
  return {
    name: url,
    maxInFlight: maxOpenRequests,
    place: () => ({ source: 'HTTP', partition: 0 }),
    async send(record, number) {
      const own = Object.entries(record.headers).map(([name, bytes]) => [name, bytes.toString('latin1')]);
      const headers = { 'content-type': 'application/json', ...Object.fromEntries(own) };
      const request = { method, headers, body: record.value, signal, answerWithinMs };
      using expected = format.returned?.expect(number);
      try {
        const filled = fillVariables(format.fill(url, number), variables, encodeURIComponent);
        const response = await sendHttp(await reach.mapUrl(filled), request);
        if (response.status === 401) renewTokens();
        if (response.isOk) expected?.read(response);
        return response.isOk
          ? { outcome: 'ok' }
          : { outcome: 'fail', error: { name: describeResponse(response) } };
      } catch (error) {
        const isUnsent = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED';
        return { outcome: isUnsent ? 'fail' : 'unknown', error: { name: describeRequestError(error) } };
      }
    },
    async close() {},
  };
}

/**
 * Only the exit status 0 is an acknowledgement. A command that fails may have written its input before.
 * @param launchGuarded starts the command until it has succeeded once. The guard costs more processor time
 * than
 *   most commands, and each run of the command has the same addresses.
 */
export function openCommandSender(
  text: string,
  format: Pick<RecordFormat, 'fill' | 'returned'>,
  context: CommandContext & { signal: AbortSignal },
  launchGuarded?: LaunchCommand,
): InputSender {
  const { service, line } = parseCommand(text);
  let launchLocally = launchGuarded;
  return {
    name: commandInlet,
    // Commands that pile up on a slow machine would take the processors from the brokers.
    maxInFlight: Math.max(2, availableParallelism()),
    place: () => ({ source: commandSource, partition: 0 }),
    async send({ value }, number) {
      using expected = format.returned?.expect(number);
      const timeout = AbortSignal.timeout(answerWithinMs);
      const options = { input: value, signal: AbortSignal.any([context.signal, timeout]), launchLocally };
      try {
        const command = { service, line: format.fill(line, number) };
        const { ending, stdout, stderr } = await launchCommand(command, context, options);
        if (ending === undefined)
          throw new Error(`it did not finish within ${formatDuration(answerWithinMs)}`);
        if (ending.status !== 0)
          throw new Error(`it ${describeEnding(ending)}: ${lastLines(maskText(stderr || stdout))}`);
        launchLocally = undefined;
        expected?.read({ body: stdout });
        return { outcome: 'ok' };
      } catch (error) {
        return { outcome: 'unknown', error: { name: (error as Error).message } };
      }
    },
    async close() {},
  };
}

import { crc32 } from 'node:zlib';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { getTopic, namePartition } from '../../../model/cluster/partitions.ts';
import { type Chain, describeChain, listInnerTopics } from '../chain.ts';
import { type ChainEvidence, findHops } from './find-chain.ts';
import type { ServiceParts } from './launch-service.ts';
import type { RecordFormat, ServiceRecord } from './records.ts';
import { readInputs } from './relay.ts';
import type { OnResult, Sink } from './sink.ts';
import { openTopicSink } from './topic-sink.ts';
import { openTopic, type ServiceTopic } from './topics.ts';

export interface FollowedChain extends AsyncDisposable {
  chain: Chain;
  /** The topics between its services. */
  topics: ServiceTopic[];
  /** Forgets the records of the previous run. */
  continue(): void;
  followNewPartitions(): Promise<void>;
  /** Adds the records of this run to the history, unless some could not be read, or Kafka has lost some. */
  record(): Promise<void>;
}

/** The topics that one service writes and another one reads. Open them before the first judged input. */
export function openSharedTopics(
  admin: Admin,
  traffic: ChainEvidence['traffic'],
  known: readonly string[],
): Promise<ServiceTopic[]> {
  const all = [...traffic.values()];
  const shared = all.flatMap((writer) =>
    [...writer.writes].filter((topic) => all.some((each) => each !== writer && each.reads.has(topic))),
  );
  const names = new Set(shared).difference(new Set(known));
  return Promise.all(Array.from(names, (name) => openTopic(admin, name)));
}

/** @returns undefined if the inputs pass through only one service, or if their path is unclear */
export async function followChain(
  context: ServiceParts,
  shared: readonly ServiceTopic[],
  evidence: Omit<ChainEvidence, 'carriers'> & { tested: string },
): Promise<FollowedChain | undefined> {
  const { access, currentRun, format, patienceMs, signal } = context;
  const hops = findHops({ ...evidence, carriers: await listCarriers(shared, context) });
  if (hops === undefined || hops.length < 2) return undefined;
  const chain = { hops, tested: evidence.tested, beginsWithApi: hops[0]!.service === evidence.api };
  // The relay tells an API from its only worker, also without Compose.
  if (chain.beginsWithApi && hops.length === 2 && evidence.named.join() === hops[1]!.service)
    return undefined;
  currentRun.say(`the inputs pass through ${describeChain(hops)}`);

  const topics = listInnerTopics(chain).map((name) => shared.find((each) => each.name === name)!);
  let seen: { record: ServiceRecord; source: string; offset: number; atNs: number }[] = [];
  await using opening = new AsyncDisposableStack();
  const sinks: Sink[] = [];
  for (const topic of topics) {
    const keep: OnResult = (record, { partition, offset }) =>
      seen.push({
        record,
        source: namePartition(topic.name, partition),
        offset,
        atNs: currentRun.clock.now(),
      });
    const sink = await openTopicSink(topic, { access, emit: currentRun.emit }, keep);
    opening.defer(sink.stop);
    sinks.push(sink);
  }
  /** After an unclean election, the next service may never have got a record that was seen here. */
  const hasDroppedInput = async (topic: ServiceTopic): Promise<boolean> => {
    const own = seen.filter(({ source }) => getTopic(source) === topic.name);
    const numbers = new Set(own.flatMap(({ record }) => format.findInCopy(record)));
    const missing = numbers.intersection(new Set(context.pending.listMissing()));
    return missing.size > 0 && !missing.isSubsetOf(await readNumbers(topic, format));
  };
  const opened = opening.move();
  return {
    chain,
    topics,
    continue() {
      seen = [];
    },
    async followNewPartitions() {
      for (const sink of sinks) await sink.followNewPartitions?.();
    },
    async record() {
      for (const sink of sinks) if (!(await sink.reachEnd(patienceMs, signal))) return;
      for (const topic of topics) if (await hasDroppedInput(topic)) return;
      // An id that an API makes is known only from its response, which can come after the record.
      for (const { record, ...place } of seen)
        for (const number of format.findInCopy(record))
          currentRun.emit({ kind: 'input-passed', number, key: crc32(record.key), ...place });
    },
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  };
}

/** A topic that gets only some of the inputs cannot show where the others were lost. */
async function listCarriers(
  topics: readonly ServiceTopic[],
  { pending, format }: ServiceParts,
): Promise<string[]> {
  const delivered = new Set(pending.listAcknowledged())
    .difference(new Set(pending.listMissing()))
    .difference(pending.deadLetters);
  const carriers: string[] = [];
  for (const topic of delivered.size > 0 ? topics : [])
    if (delivered.isSubsetOf(await readNumbers(topic, format))) carriers.push(topic.name);
  return carriers;
}

const readNumbers = async (topic: ServiceTopic, format: RecordFormat): Promise<Set<number>> =>
  new Set((await readInputs(topic, format)).map(({ number }) => number));

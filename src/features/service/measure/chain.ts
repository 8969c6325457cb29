/**
 * Finds the service of a chain that lost, duplicated or delayed inputs. The verdict is about the whole chain.
 * For its causes, each service is seen as if it were tested alone, between its own two topics.
 */
import { z } from 'zod';
import { serviceClient } from '../../../model/cluster/libraries/service-client.ts';
import type { Entry, EventOf } from '../../../model/history/entry.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { count, ms } from '../../../model/history/measures/schema.ts';
import { ceilMs } from '../../../model/history/measures/time.ts';
import type { RecordedEvidence } from '../causes/evidence.ts';
import { type Cause, findCauses, isAboutWaiting } from '../causes/index.ts';
import { type Chain, findObservedHop, type Hop } from '../chain.ts';
import type { Interruption } from './group-history.ts';
import { isMissing, listGaps, type TrackedInput } from './ledger.ts';
import { listReordered } from './order.ts';
import { isStall } from './stalls.ts';
import { getTopic, trackClients, trackWireHistory } from './wire-history.ts';

const measuredHop = z.object({
  service: z.string().describe('Its name in the Compose project'),
  from: z
    .string()
    .optional()
    .describe('The topic that it reads; missing if its inputs do not come from Kafka'),
  to: z.string().optional().describe('The topic that it writes; missing if it writes to the store'),
  missing: count('Inputs without a result that came this far, and no further'),
  duplicated: count('Inputs with several results that it passed on more often than it got them'),
  slowestMs: ms('The longest time that an input spent here, from the first fault on'),
  clients: z.array(serviceClient).describe('Its Kafka clients'),
});
export type MeasuredHop = z.output<typeof measuredHop>;

export const measuredChain = z.object({
  hops: z.array(measuredHop).describe('Its services, in the order in which an input passes them'),
  damagedBy: z.int().optional().describe('The index of the hop that the causes of damaged records are about'),
  delayedBy: z.int().describe('The index of the hop that the causes of waits are about'),
});
type MeasuredChain = z.output<typeof measuredChain>;

interface ChainHistory extends Chain {
  /** The copies of each input in each inner topic, by `topic number`. */
  copies: Map<string, EventOf<'input-passed'>[]>;
  /** The requests of all services, and the exits of those that are not tested. */
  events: Entry[];
}

type WholeEvidence = Omit<RecordedEvidence, 'inputs'> & { inputs: readonly TrackedInput[] };

/** Its result is undefined without a chain, and if the inner topics could not be read. */
export function trackChain(): Fold<ChainHistory | undefined> {
  const passed: EventOf<'input-passed'>[] = [];
  /** The records that a fault has written, and not a service. */
  const injected = new Set<string>();
  const events: Entry[] = [];
  let began: EventOf<'pipeline-began'> | undefined;
  let hasEnded = false;
  return {
    add(entry) {
      if (entry.kind === 'pipeline-began') began = entry;
      hasEnded ||= entry.kind === 'pipeline-ended';
      if (hasEnded || (began && !began.chain)) return;
      if (entry.kind === 'odd-input') injected.add(`${entry.source} ${entry.offset}`);
      if (entry.kind === 'input-passed' && !injected.has(`${entry.source} ${entry.offset}`))
        passed.push(entry);
      if (entry.kind?.startsWith('wire-') || (began && entry.kind === 'neighbour-exited')) events.push(entry);
    },
    result() {
      if (began?.chain === undefined || passed.length === 0) return undefined;
      const copies = Map.groupBy(passed, ({ source, number }) => `${getTopic(source)} ${number}`);
      return { ...began.chain, copies, events };
    },
  };
}

export function measureChain(
  history: ChainHistory,
  whole: WholeEvidence,
): { chain: MeasuredChain; causes: Cause[]; observed: RecordedEvidence } {
  const views = history.hops.map((hop) => viewHop(hop, history, whole));
  const hops = history.hops.map((hop, index) => measureHop(hop, views[index]!, history));
  const duplicating = whole.isExactlyOnce ? findLargest(hops.map(({ duplicated }) => duplicated)) : undefined;
  const losing = findLargest(hops.map(({ missing }) => missing));
  // Whichever service has repeated a record, the write to the store has to recognize it.
  const needsIdempotence = losing === undefined && duplicating !== undefined && whole.hasStore;
  const damagedBy = needsIdempotence
    ? hops.length - 1
    : (losing ?? duplicating ?? findLargest(views.map(({ reordered }) => reordered.length)));
  const delayedBy =
    (whole.isStuck ? losing : undefined) ?? findLargest(hops.map(({ slowestMs }) => slowestMs)) ?? 0;

  const observed = history.hops.indexOf(findObservedHop(history));
  const ofDamage = findCauses(views[damagedBy ?? observed]!).filter((each) => !isAboutWaiting(each));
  if (needsIdempotence && ofDamage.every(({ kind }) => kind !== 'not-idempotent'))
    ofDamage.push({ kind: 'not-idempotent', inputs: whole.inputs.filter(({ copies }) => copies > 1).length });
  return {
    chain: { hops, damagedBy: damagedBy ?? (ofDamage.length > 0 ? observed : undefined), delayedBy },
    causes: [...ofDamage, ...findCauses(views[delayedBy]!).filter(isAboutWaiting)],
    observed: views[observed]!,
  };
}

/** @returns its index; undefined if all are 0 */
const findLargest = (values: readonly number[]): number | undefined =>
  values.some((value) => value > 0) ? values.indexOf(Math.max(...values)) : undefined;

function measureHop(hop: Hop, view: RecordedEvidence, history: ChainHistory): MeasuredHop {
  const { inputs, lost, faultNs, endNs } = view;
  const delaysNs = inputs.flatMap((input) => {
    const toNs = input.first?.timeNs ?? (isMissing(input) && lost.length === 0 ? endNs : undefined);
    return toNs !== undefined && (toNs > faultNs || faultNs === Infinity) ? toNs - input.sentNs : [];
  });
  return {
    ...hop,
    missing: inputs.filter(isMissing).length,
    duplicated: inputs.filter(({ copies }) => copies > 1).length,
    slowestMs: ceilMs(delaysNs.reduce((longest, each) => Math.max(longest, each), 0)),
    clients: foldRequests(trackClients(), hop, history),
  };
}

function viewHop(hop: Hop, history: ChainHistory, whole: WholeEvidence): RecordedEvidence {
  const inputs = whole.inputs.flatMap((input) => viewInput(input, hop, history) ?? []);
  const isLast = hop === history.hops.at(-1);
  const areLost = whole.lost.length > 0;
  return {
    ...whole,
    ...(hop !== findObservedHop(history) && { states: [], changes: [], commits: [], oddInputs: [] }),
    ...(hop.service !== history.tested && { interruptions: listExits(hop, history) }),
    inputs,
    lost: areLost ? inputs.filter(isMissing) : [],
    stalls: listGaps(inputs, areLost ? undefined : whole.endNs).filter(isStall),
    reordered: whole.reordered.length > 0 ? (listReordered(inputs) ?? []) : [],
    isStuck: whole.isStuck && inputs.some(isMissing),
    relay: hop.from === undefined && history.beginsWithApi ? hop.to : undefined,
    outputTopics: isLast ? whole.outputTopics : [hop.to!],
    taskDelays: whole.taskDelays?.filter(({ service }) => service === hop.service),
    hasStore: isLast && whole.hasStore,
    wire: foldRequests(trackWireHistory(), hop, history),
  };
}

/** @returns undefined if the input has not reached this service, or has taken another way */
function viewInput(input: TrackedInput, hop: Hop, { hops, copies }: ChainHistory): TrackedInput | undefined {
  const listIn = (topic?: string): EventOf<'input-passed'>[] => copies.get(`${topic} ${input.number}`) ?? [];
  const [got, wrote] = [listIn(hop.from), listIn(hop.to)];
  const view = { ...input };
  // A fault can delay the reader of an inner topic, but the record was there before its result.
  const resultNs = input.first?.timeNs ?? Infinity;
  if (hop.from === undefined) Object.assign(view, { source: 'HTTP', offset: undefined, isRelayed: false });
  if (hop !== hops[0]) {
    if (got[0] === undefined) return undefined;
    const { source, offset, key, atNs } = got[0];
    const sentNs = Math.min(atNs, resultNs);
    Object.assign(view, { source, offset, key, sentNs, isRelayed: true, isSparse: true });
  }
  if (hop !== hops.at(-1)) {
    if (wrote[0] === undefined) return isMissing(input) ? view : undefined;
    const { source, offset, key, atNs } = wrote[0];
    const partition = Number(source.slice(hop.to!.length + 1));
    view.first = { timeNs: Math.min(atNs, resultNs), partition, offset, key };
    view.copies = input.copies > 1 ? wrote.length : 1;
    if (wrote[1] !== undefined) view.secondNs = wrote[1].atNs;
  }
  // A service is not to blame for the duplicates that it got.
  if (view.copies > 0 && got.length > 1) view.copies = Math.max(1, view.copies - got.length + 1);
  if (got.length > 1 ? view.copies < 2 : wrote.length === 1) delete view.secondNs;
  return view;
}

/** Shows the requests of one service to a fold that knows only those of the tested service. */
function foldRequests<Result>(fold: Fold<Result>, hop: Hop, { events, tested }: ChainHistory): Result {
  for (const event of events) {
    const { isOther: _, service = tested, ...own } = event as EventOf<'wire-gap'>;
    if (service === hop.service || own.kind === 'wire-gap') fold.add(own);
  }
  return fold.result();
}

const listExits = ({ service }: Hop, { events }: ChainHistory): Interruption[] =>
  events.flatMap((event) =>
    event.kind === 'neighbour-exited' && event.service === service
      ? { instance: 1, by: 'exit', fromNs: event.timeNs, toNs: event.timeNs }
      : [],
  );

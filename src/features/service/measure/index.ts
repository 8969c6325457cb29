/** Judges a service by its records alone: did each input come out once, more often, or never? */

import { sum } from 'd3-array';
import { z } from 'zod';
import { serviceClient } from '../../../model/cluster/libraries/service-client.ts';
import type { EventOf } from '../../../model/history/entry.ts';
import { trackInjection } from '../../../model/history/measures/faults.ts';
import { combineFolds, type Fold, mapResult } from '../../../model/history/measures/fold.ts';
import { count, countOrNull, findings, ms, msOrNull } from '../../../model/history/measures/schema.ts';
import { ceilMs } from '../../../model/history/measures/time.ts';
import type { RecordedEvidence } from '../causes/evidence.ts';
import { cause, findCauses } from '../causes/index.ts';
import { guarantees, outputDefects, serviceStates, type WaitingInput } from '../events.ts';
import {
  countOwnViolations,
  judgedGuarantee,
  judgeGuarantees,
  ownNumberSchemas,
} from '../guarantees/index.ts';
import { oddities } from '../oddities.ts';
import { buildProgress, type ServiceProgress } from '../progress/progress.ts';
import { hidesDuplicates, showsOrder } from '../result-kinds.ts';
import {
  type AffectedInput,
  affectedFileName,
  affectedInput,
  listAffected,
  selectFirst,
} from './affected-inputs.ts';
import { measureChain, measuredChain, trackChain } from './chain.ts';
import { trackClients } from './clients.ts';
import { findDuplicatingSinks, findLosingSinks } from './damaged-sinks.ts';
import { selectErrors, serviceError } from './errors.ts';
import { trackGroupHistory } from './group-history.ts';
import { trackHandlerHistory } from './handler-history.ts';
import { trackKafkaHistory } from './kafka-history.ts';
import {
  createServiceLedger,
  isMissing,
  type JudgedInput,
  listGaps,
  type OutputGap,
  type TrackedInput,
} from './ledger.ts';
import { measureNewPartitions, newPartitions } from './new-partitions.ts';
import { listReordered } from './order.ts';
import { measureQueries, queries } from './queries.ts';
import { measureRequests, requests } from './requests.ts';
import { resourceGrowth, resourceLevels, trackResources } from './resources.ts';
import {
  getLongestMs,
  isStall,
  measureGroup,
  measureResumption,
  measureStalls,
  partitionStalls,
  serviceGroup,
} from './stalls.ts';
import { trackWireHistory } from './wire-history.ts';

const trueOrMissing = (description: string) => z.literal(true).optional().describe(description);
const namesOrMissing = (description: string) => z.array(z.string()).optional().describe(description);
const latency = (when: string) =>
  z.object({
    medianMs: msOrNull(`Median time from input to output for inputs sent ${when}; null if there were none`),
    maxMs: msOrNull(`Longest time from input to output for inputs sent ${when}; null if there were none`),
  });
const period = z.object({
  fromMs: ms('When the first lost input was sent, counted from the start of the run'),
  toMs: ms('When the last lost input was sent, counted from the start of the run'),
});
const oddInput = z.object({
  oddity: z.enum(oddities).describe('What was odd about the record'),
  source: z.string().describe('The partition to which it was written'),
  offset: z.int().describe('Its offset'),
  copies: count('How often its id appeared in the output'),
  isDeadLetter: z.boolean().describe('Whether it appeared in a dead-letter topic'),
});

export const service = z
  .object({
    input: z.array(z.string()).describe('The topics that the service reads, or the URL of its API'),
    output: z.string().describe('Where the results of the service appear'),
    results: z
      .string()
      .optional()
      .describe(
        'The value of the option "results", or "none" without an output; missing for one result for each input',
      ),
    commitIntervalMs: ms(
      'The usual time between two commits of a partition, which is no part of a stall; missing if the service has an output',
    ).optional(),
    hasOtherOutputs: trueOrMissing(
      'The service writes several outputs for each input, but any one of them was enough',
    ),
    together: namesOrMissing(
      'If results appear in several places: those that each input must reach; empty if any one is enough',
    ),
    lostIn: namesOrMissing('If each input must reach several places: those in which a lost input is missing'),
    duplicatedIn: namesOrMissing(
      'If results appear in several places: those in which an input appeared more than once',
    ),
    chain: measuredChain
      .optional()
      .describe('The services that each input passes; missing for one service, or if their order is unknown'),
    requests: requests
      .optional()
      .describe('The answers of the API; missing unless the inputs are HTTP requests'),
    queries: queries.optional().describe('The runs of the output command; missing without one'),
    oddInputs: z.array(oddInput).optional().describe('The records that faults wrote to the input topic'),
    hasSkippedSteps: trueOrMissing('Whether the last steps were left out, because the service had no output'),
    newPartitions: newPartitions.optional().describe('The partitions that a fault added to the input'),
    earlierFailures: namesOrMissing(
      'The experiments that the same service had been through, in their order; missing for a fresh service',
    ),
    isCapacityUnknown: z
      .boolean()
      .optional()
      .describe('The warm-up could not measure the capacity, so the default rate may be too high'),
    capacity: z
      .number()
      .optional()
      .describe(
        'Inputs per second that the service handled in the warm-up; missing unless that lowered the rate',
      ),
    clients: z
      .array(serviceClient)
      .optional()
      .describe('Its Kafka clients, as their requests show them; missing if kafka-chaos saw no requests'),
    expect: z.enum(guarantees).describe('The delivery guarantee that the service must meet'),
    anyOrder: z.boolean().describe('Whether the service may reorder records with the same key'),
    state: z
      .enum(serviceStates)
      .describe(
        'State at the end: the service had processed all inputs, had stopped producing output, or was still behind when kafka-chaos stopped waiting',
      ),
    inputs: count('Input records that are in the log and were expected in the output'),
    guarantees: z
      .array(judgedGuarantee)
      .optional()
      .describe('Each guarantee that applies to the service, with its verdict; missing in earlier results'),
    violations: findings('Violations of all guarantees'),
    lost: countOrNull(
      'Number of input records that never appeared in the output; null if the service had not caught up with its input by the end of the run, or has no output',
    ),
    deadLettered: count(
      'Valid inputs that appeared in a dead-letter topic instead of the output. They do not count as lost; missing without such a topic',
    ).optional(),
    lostByKafka: count('Acknowledged inputs that Kafka lost before the service read them'),
    late: count(
      'Number of input records that were not yet in the output when the run ended; 0 if the service had caught up, because missing records then count as lost',
    ),
    malformed: count(
      'Number of input records that produced only malformed output records. An output record is malformed if its value is empty, or if the id of the input record is not where it was before the first fault (in the key or in the value)',
    ).default(0),
    defect: z
      .enum(outputDefects)
      .nullable()
      .default(null)
      .describe(
        'What was missing from the first malformed output record; null if no output record was malformed',
      ),
    duplicated: count('Inputs that appeared in the output more than once'),
    ...ownNumberSchemas,
    mayHaveRewound: trueOrMissing('Whether it is unknown if the service repeated finished work'),
    maxCopies: count('The largest number of times that one input appeared in the output'),
    reordered: countOrNull(
      'Inputs that appeared in the output after a later input with the same key; null if no key appeared twice',
    ),
    aborted: countOrNull(
      'Inputs from aborted transactions that appeared in the output; null if no aborted transaction was written, or if exactly-once is not expected',
    ),
    problems: z
      .array(z.string())
      .nullable()
      .describe(`The problems that the user's "check" function found; null if there is no such function`),
    lostSent: period.nullable().describe('When the first and the last lost input were sent'),
    firstAffected: z
      .array(affectedInput)
      .optional()
      .describe(
        `The first three inputs with each result; ${affectedFileName} has all. Missing if there are none`,
      ),
    silenceMs: ms('The longest time in which the service produced no output for one of its input partitions'),
    slowestMs: ms('The longest time from an input to its output; missing if unknown').optional(),
    resumedMs: ms(
      'How long the service still had no output after all faults were healed and Kafka was back; missing unless Kafka was unavailable until the healing, and the service caught up',
    ).optional(),
    partitions: z
      .array(partitionStalls)
      .default([])
      .describe('The times without output from the first fault on, for each input partition'),
    group: serviceGroup
      .nullable()
      .default(null)
      .describe("The service's consumer group; null if it has none, or if kafka-chaos could not identify it"),
    causes: z
      .array(cause)
      .default([])
      .describe('Why records were lost or duplicated, or why the output stalled; empty without evidence'),
    errors: z
      .array(serviceError)
      .optional()
      .describe(
        'The most telling error that each service printed from the first fault on; missing if none did',
      ),
    lastLine: z
      .string()
      .optional()
      .describe('The last line that it printed; missing unless it broke a guarantee'),
    before: latency('before the first fault'),
    during: latency('during the faults'),
    after: latency('after the last fault was healed'),
    restarts: count('Number of times that the service exited and was restarted'),
    resources: resourceLevels.optional().describe('What all instances held together; missing if unknown'),
    growth: resourceGrowth
      .optional()
      .describe('What the failure left behind in the service; missing if unknown'),
  })
  .nullable()
  .describe('The service whose input and output records were checked; null if there was none');
export type MeasuredService = NonNullable<z.output<typeof service>>;

/** The verdict, with what it was computed from. The timeline shows the same, so the two cannot disagree. */
export interface ServiceAnalysis extends Pick<RecordedEvidence, 'wire' | 'endNs'> {
  service: MeasuredService;
  began: EventOf<'pipeline-began'>;
  progress: ServiceProgress;
  inputs: TrackedInput[];
  gaps: OutputGap[];
  affected: AffectedInput[];
  /** Each input that waits, with the partition and the offset at which it does. */
  waiting: [input: JudgedInput, place: WaitingInput][];
}

export const checkService = (): Fold<MeasuredService | null> =>
  mapResult(analyzeService(), (analysis) => analysis?.service ?? null);

export function analyzeService(): Fold<ServiceAnalysis | null> {
  const ledger = createServiceLedger();
  const [group, wire] = [trackGroupHistory(), trackWireHistory()];
  const folds = combineFolds({
    injection: trackInjection(),
    kafka: trackKafkaHistory(),
    handler: trackHandlerHistory(),
    clients: trackClients(),
    passed: trackChain(),
    answers: measureRequests(),
    queried: measureQueries(),
    resources: trackResources(),
  });
  const printed: EventOf<'pipeline-error' | 'pipeline-restarted'>[] = [];
  let began: EventOf<'pipeline-began'> | undefined;
  let ended: EventOf<'pipeline-ended'> | undefined;
  let lastNs = 0;
  /** Of all outputs together, for services whose outputs name no input. */
  const anyOutput = { lastNs: 0, silenceNs: 0 };
  return {
    add(entry) {
      folds.add(entry);
      ledger.add(entry);
      if (ended === undefined) wire.add(entry);
      if (began !== undefined && ended === undefined) group.add(entry);
      if (entry.kind === 'pipeline-began') began = entry;
      if ((entry.kind === 'pipeline-error' || entry.kind === 'pipeline-restarted') && ended === undefined)
        printed.push(entry);
      if (entry.kind === 'pipeline-ended') ended = entry;
      if (entry.kind === 'inputs-scaled') anyOutput.lastNs = entry.timeNs;
      if (entry.kind !== 'input' && entry.kind !== 'output') return;
      lastNs = entry.timeNs;
      if (entry.kind === 'output' || began === undefined) anyOutput.lastNs = entry.timeNs;
      else if (entry.role === 'judged')
        anyOutput.silenceNs = Math.max(anyOutput.silenceNs, entry.timeNs - anyOutput.lastNs);
    },
    result() {
      if (began === undefined) return null;
      const { injection, kafka, handler, clients, passed, answers, queried, resources } = folds.result();
      const { input, output, expect, http, together, deadLetters, timeNs: warmNs } = began;
      const { earlierFailures, capacity, results, commitIntervalMs, hasOtherOutputs } = began;
      const hasResults = results !== 'none';
      const { state = 'behind', absent = [], problems = null, waiting, lastLine } = ended ?? {};
      // A share group hands the records of one partition to several consumers.
      const anyOrder = began.anyOrder || clients.some(({ groupProtocol }) => groupProtocol === 'share');
      // Without an ending, nobody has looked for the inputs that have no acknowledgement.
      const inputs = ledger.listJudged(new Set(absent), ended !== undefined && problems === null);
      const named = problems === null ? inputs : [];
      const missing = named.filter(isMissing);
      const malformed = named.filter(({ copies, defect }) => copies === 0 && defect !== undefined);
      // Records without a key take any partition between two services, so nobody can rely on their order.
      const ordered = began.chain ? named.filter(({ first }) => first?.key !== 0) : named;
      const reordered = showsOrder(results) ? listReordered(ordered) : null;
      const isCaughtUp = state === 'caught-up';
      const found = {
        lost: isCaughtUp && hasResults ? missing.length : null,
        late: isCaughtUp ? 0 : missing.length,
        malformed: malformed.length,
        defect: malformed[0]?.defect ?? null,
        duplicated: named.filter(({ copies }) => copies > 1).length,
        maxCopies: named.reduce((most, { copies }) => Math.max(most, copies), 0),
        reordered: reordered?.length ?? null,
        aborted: problems === null && expect === 'exactly-once' ? ledger.countAborted() : null,
      };
      const { beganNs = Infinity, lastDoneNs = Infinity } = injection;
      const sentIn = (fromNs: number, toNs: number) =>
        measureLatency(named.filter(({ sentNs }) => hasResults && sentNs >= fromNs && sentNs < toNs));
      const gaps = listGaps(named, isCaughtUp || waiting ? undefined : lastNs);
      // A service that has only just started can still be slow. Without a fault, all gaps count.
      const isSinceFault = ({ toNs }: OutputGap): boolean => toNs > beganNs || beganNs === Infinity;
      const sinceFault = gaps.filter(isSinceFault);
      const history = group.result();
      const stalls = gaps.filter(isStall);
      const isStuck = state === 'stuck' && waiting === undefined;
      const errors = selectErrors(printed, beganNs, stalls, isStuck ? lastNs : undefined);
      const evidence = {
        ...history,
        ...handler,
        inputs: named,
        lost: isCaughtUp && hasResults ? missing : [],
        stalls,
        isStuck,
        waiting,
        relay: http?.relay,
        hasApiOrCommandInput: http !== undefined,
        isExactlyOnce: expect === 'exactly-once',
        ...kafka,
        reordered: anyOrder ? [] : (reordered ?? []),
        outputTopics: output.split(', '),
        faultNs: beganNs,
        healedNs: Math.min(lastDoneNs, lastNs),
        endNs: lastNs,
        wire: wire.result(),
      };
      // Without its inner topics, any service of a chain could be to blame.
      const { observed, ...explained } = passed
        ? measureChain(passed, evidence)
        : { observed: evidence, causes: began.chain ? [] : findCauses(evidence) };
      const records = {
        expect,
        anyOrder,
        state,
        problems,
        inputs: inputs.length,
        ...found,
        ...(results && { results }),
      };
      const progress = buildProgress(passed ? observed : { ...observed, inputs: ledger.listAll() });
      const judged = judgeGuarantees({ ...records, ...explained }, { ...observed, progress });
      const violations = sum(judged, ({ violations = 0 }) => violations);
      const deadLettered = inputs.filter(
        ({ copies, isDeadLetter }) => isDeadLetter && (copies === 0 || !hasResults),
      ).length;
      const oddInputs = handler.oddInputs.flatMap(({ oddity, number, source, offset }) => {
        const { copies, isDeadLetter = false } = ledger.find(number);
        const isVisible = oddity === 'repeated' ? !hidesDuplicates(results) : hasResults;
        return isVisible || isDeadLetter ? { oddity, source, offset, copies, isDeadLetter } : [];
      });
      const affected = listAffected(named, state, began.firstId);
      const firstAffected = selectFirst(affected);
      const restarts = history.interruptions.filter(({ by }) => by === 'exit').length;
      const service: MeasuredService = {
        ...{ input, output, restarts, ...records },
        ...(together && {
          together,
          lostIn: findLosingSinks(evidence.lost, together),
          duplicatedIn: findDuplicatingSinks(named),
        }),
        ...(commitIntervalMs !== undefined && { commitIntervalMs }),
        ...(hasOtherOutputs && { hasOtherOutputs }),
        ...(earlierFailures && { earlierFailures }),
        ...(began.isCapacityUnknown && { isCapacityUnknown: true }),
        ...(capacity !== undefined && { capacity }),
        ...(clients.length > 0 && { clients }),
        ...(http && { requests: answers }),
        ...(queried && { queries: queried }),
        ...(deadLetters && { deadLettered }),
        ...(evidence.addedPartitions && { newPartitions: measureNewPartitions(evidence) }),
        ...(isCaughtUp && measureResumption(evidence)),
        ...(oddInputs.length > 0 && { oddInputs }),
        ...(evidence.hasSkippedSteps && { hasSkippedSteps: true }),
        ...(firstAffected.length > 0 && { firstAffected }),
        guarantees: judged,
        lostByKafka: ledger.countAcknowledged(absent),
        violations: violations > 0 || (isCaughtUp && inputs.length > 0) ? violations : null,
        lostSent:
          found.lost && !missing[0]!.isInterchangeable
            ? { fromMs: ceilMs(missing[0]!.sentNs), toMs: ceilMs(missing.at(-1)!.sentNs) }
            : null,
        silenceMs:
          problems === null
            ? getLongestMs(gaps.filter(({ toNs }) => toNs > warmNs))
            : ceilMs(anyOutput.silenceNs),
        slowestMs: sentIn(warmNs, Infinity).maxMs ?? undefined,
        partitions: measureStalls(sinceFault),
        group:
          problems === null
            ? measureGroup(passed ? observed.stalls.filter(isSinceFault) : sinceFault, history)
            : null,
        ...explained,
        ...countOwnViolations(judged),
        ...(judged.some(({ id, state }) => id === 'restart-resumes' && state === 'not-checked') && {
          mayHaveRewound: true,
        }),
        ...(errors.length > 0 && { errors }),
        // In a chain, another service may be to blame.
        ...(lastLine && violations > 0 && !began.chain && { lastLine }),
        before: sentIn(0, beganNs),
        during: sentIn(beganNs, lastDoneNs),
        after: sentIn(lastDoneNs, Infinity),
        ...resources,
      };
      return {
        ...{ service, began, progress, inputs, gaps, affected, wire: evidence.wire, endNs: lastNs },
        waiting: (waiting ?? []).map((place) => [ledger.find(place.number), place]),
      };
    },
  };
}

function measureLatency(inputs: readonly JudgedInput[]): MeasuredService['before'] {
  const times = inputs
    .flatMap(({ sentNs, first }) => (first ? first.timeNs - sentNs : []))
    .sort((a, b) => a - b);
  if (times.length === 0) return { medianMs: null, maxMs: null };
  return { medianMs: ceilMs(times[times.length >> 1]!), maxMs: ceilMs(times.at(-1)!) };
}

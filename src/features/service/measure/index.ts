/** Judges a service by its records alone: did each input come out once, more often, or never? */

import { greatest, max, sum } from 'd3-array';
import type { EventOf } from '../../../model/history/entry.ts';
import { trackInjection } from '../../../model/history/measures/faults.ts';
import { combineFolds, type Fold, mapResult } from '../../../model/history/measures/fold.ts';
import { ceilMs, getLengthNs } from '../../../model/history/measures/time.ts';
import type { RecordedEvidence } from '../causes/evidence.ts';
import { findCauses } from '../causes/index.ts';
import type { WaitingInput } from '../events.ts';
import { countOwnViolations, judgeGuarantees } from '../guarantees/index.ts';
import { buildProgress, type ServiceProgress } from '../progress/progress.ts';
import { hidesDuplicates, showsOrder } from '../result-kinds.ts';
import { type AffectedInput, listAffected, selectFirst } from './affected-inputs.ts';
import { measureChain, trackChain } from './chain.ts';
import { selectErrors } from './errors.ts';
import { trackGroupHistory } from './group-history.ts';
import { trackHandlerHistory } from './handler-history.ts';
import { trackKafkaHistory } from './kafka-history.ts';
import {
  createServiceLedger,
  findDuplicatingSinks,
  findLosingSinks,
  isMissing,
  type JudgedInput,
  listGaps,
  type OutputGap,
  type TrackedInput,
} from './ledger.ts';
import { measureNewPartitions } from './new-partitions.ts';
import { listReordered } from './order.ts';
import { measureQueries } from './queries.ts';
import { measureRequests } from './requests.ts';
import { trackResources } from './resources.ts';
import type { MeasuredService } from './schema.ts';
import { getLongestMs, isStall, measureGroup, measureResumption, measureStalls } from './stalls.ts';
import { trackClients, trackWireHistory } from './wire-history.ts';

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
        maxCopies: max(named, ({ copies }) => copies) ?? 0,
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
      const longestGap = greatest(
        gaps.filter(({ toNs }) => toNs > warmNs),
        getLengthNs,
      );
      const slowest = greatest(
        named.filter(({ sentNs, first }) => hasResults && first && sentNs >= warmNs),
        ({ sentNs, first }) => first!.timeNs - sentNs,
      );
      const service: MeasuredService = {
        input,
        output,
        restarts,
        ...records,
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
          problems === null ? getLongestMs(longestGap ? [longestGap] : []) : ceilMs(anyOutput.silenceNs),
        ...(longestGap && { silenceFromMs: ceilMs(longestGap.fromNs) }),
        slowestMs: slowest && ceilMs(slowest.first!.timeNs - slowest.sentNs),
        ...(slowest && { slowestFromMs: ceilMs(slowest.sentNs) }),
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
        service,
        began,
        progress,
        inputs,
        gaps,
        affected,
        wire: evidence.wire,
        endNs: lastNs,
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

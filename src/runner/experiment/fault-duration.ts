/**
 * `--fault-for`: changes how long the fault of an experiment lasts, and selects the expectations that are
 * still valid then.
 */

import { sum } from 'd3-array';
import { UsageError } from '../../base/errors.ts';
import { findFault } from '../../faults/index.ts';
import { getTraits } from '../../judge/numbers/measures.ts';
import type { Mode } from '../../model/cluster/mode.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { findStepKind, listFaults, type Step } from '../method.ts';
import { healthOutage, isExpected, isGeneral, type WrittenExpectation } from './expectation.ts';
import type { Experiment } from './experiment.ts';

const waitingSteps: readonly string[] = [
  'wait',
  'await-writable',
  'await-clients',
  'await-output',
  'await-in-sync',
];
const maxDurationMs = 24 * 3_600_000;

/** The only time span of a method in which faults are active. */
interface Period {
  /** Undefined if the fault lasts until something happens, such as the recovery of writes. */
  ms: number | undefined;
  /** @returns the whole method */
  resize(ms: number): Step[];
}

/** @returns the period, or why the method has none, as the end of a sentence */
function findPeriod(method: readonly Step[]): Period | string {
  const hasFaults = (step: Step) => listFaults([step]).length > 0;
  const [first, last] = [method.findIndex(hasFaults), method.findLastIndex(hasFaults)];
  if (first === -1) return 'it injects no fault';
  const step = method[first]!;
  if (first === last && step.do === 'repeat') {
    const inner = findPeriod(step.steps);
    if (typeof inner === 'string') return inner;
    return { ms: inner.ms, resize: (ms) => method.with(first, { ...step, steps: inner.resize(ms) }) };
  }
  if (first === last && step.do === 'schedule' && step.faults.length === 1) {
    const fault = step.faults[0]!;
    return {
      ms: fault.forMs,
      resize: (forMs) => method.with(first, { ...step, faults: [{ ...fault, forMs }] }),
    };
  }
  if (step.do === 'random') return 'it chooses its faults and their durations at random';
  if ('meanwhile' in step) return 'it injects its faults during an upgrade or a migration';
  if (method.slice(first, last + 1).some((each) => each.do !== 'inject'))
    return 'it injects several faults at different times';

  const afterwards = method.findIndex((each, i) => i > last && !waitingSteps.includes(each.do));
  const end = afterwards === -1 ? method.length : afterwards;
  const [waits, next] = [method.slice(last + 1, end), method[end]];
  if (next && findStepKind(next).abandonsNode) return 'its failed node is replaced, and never comes back';
  if (next !== undefined && next.do !== 'heal') return `its fault lasts until the step "${next.do}" is done`;
  if (next?.only !== undefined && first !== last) return 'it heals its faults at different times';
  if (waits.length === 0) return 'it heals its fault immediately after injecting it';
  const conditions = waits.filter((each) => each.do !== 'wait');
  const fixedMs = sum(waits, (each) => (each.do === 'wait' ? each.durationMs : 0));
  return {
    ms: conditions.length === 0 ? fixedMs : undefined,
    resize: (durationMs) => [
      ...method.slice(0, last + 1),
      { do: 'wait', durationMs },
      ...(next === undefined && conditions.length === 0 ? [] : [next ?? { do: 'heal' as const }]),
      // After a short fault, the run still has to wait for the recovery.
      ...conditions,
      ...method.slice(end + 1),
    ],
  };
}

const isAboutRecords = ({ measure }: WrittenExpectation) => getTraits(measure).countsRecords ?? false;
const getMinimum = ({ atLeast = 0, equals = 0 }: WrittenExpectation) => Math.max(atLeast, equals);

/**
 * Records must be safe, and every node must return, however long a fault lasts. The predicted outage follows
 * from the configuration of the brokers, so it holds, too. The user chose `--max-outage` together with the
 * duration. Every other bound was chosen for the original duration: a shorter fault may cause no election,
 * and a longer one may end a session.
 */
function isValidForAnyDuration(expectation: WrittenExpectation): boolean {
  const { name, measure, atMost } = expectation;
  if (name === healthOutage.name) return true;
  if (getMinimum(expectation) > 0) return false;
  if (['processes.down', 'recovery.afterHealingMs', 'recovery.afterStartMs'].includes(measure)) return true;
  return isAboutRecords(expectation) || (measure === 'produce.longestMs' && atMost === 'predicted');
}

/** @returns why the duration of the fault cannot be changed, as the end of a sentence; undefined if it can */
export function explainFixedDuration({ method, expectations }: Experiment): string | undefined {
  const period = findPeriod(method);
  if (typeof period === 'string') return period;
  const required = method.filter((step) => step.do !== 'inject' || !step.optional);
  const momentary = listFaults(required).find(({ fault }) => findFault(fault).isMomentary);
  if (momentary !== undefined) return `its fault "${momentary.fault}" is a single event without a duration`;
  if (expectations.some((each) => isAboutRecords(each) && getMinimum(each) > 0))
    return 'it expects lost, duplicated or damaged records, and the number of these records can depend on the duration';
  if (!expectations.filter(isValidForAnyDuration).some(isGeneral))
    return 'all its checks can depend on the duration, so nothing would be checked (add "...intact" to the expectations in the experiment file)';
  return undefined;
}

/** @throws UsageError if the value is not a duration */
function readDurationMs({ fault }: Settings): number | undefined {
  if (fault?.forMs === undefined) return undefined;
  const ms = Number(fault.forMs);
  if (/^[1-9]\d*$/.test(fault.forMs) && ms <= maxDurationMs) return ms;
  throw new UsageError(
    `--set fault:forMs=${fault.forMs} is not a number of milliseconds from 1 to ${maxDurationMs}`,
  );
}

/**
 * Applies the setting `fault:forMs`, if there is one.
 * @throws UsageError if the experiment does not have exactly one duration
 */
export function changeFaultDuration(experiment: Experiment, settings: Settings): Experiment {
  const ms = readDurationMs(settings);
  if (ms === undefined) return experiment;
  const reason = explainFixedDuration(experiment);
  if (reason !== undefined)
    throw new UsageError(`the fault duration of ${experiment.name} cannot be changed, because ${reason}`);
  const period = findPeriod(experiment.method) as Period;
  if (period.ms === ms) return experiment;
  return {
    ...experiment,
    shows: qualifyDescription(experiment.shows, [ms]),
    method: period.resize(ms),
    expectations: experiment.expectations.filter(isValidForAnyDuration),
  };
}

/** Applies `--longest-pause`. */
export function changePauses(method: readonly Step[], durationMs: number): Step[] {
  return method.map((step) => {
    if (step.do === 'repeat') return { ...step, steps: changePauses(step.steps, durationMs) };
    return step.do === 'wait' && step.isLongestPause ? { ...step, durationMs } : step;
  });
}

const formatSeconds = (ms: number) => `${ms / 1000} s`;

/** A description may state the original duration, and its consequences. */
export const qualifyDescription = (shows: string, durationsMs: readonly number[]): string =>
  `The fault duration was set to ${durationsMs.map(formatSeconds).join(' or ')}. This description was written for the default duration: ${shows}`;

/** Such as "25 s". @returns undefined if `--fault-for` cannot change it */
export function describeFaultDuration(experiment: Experiment): string | undefined {
  if (explainFixedDuration(experiment) !== undefined) return undefined;
  const { ms } = findPeriod(experiment.method) as Period;
  return ms === undefined ? 'until the outage has ended' : formatSeconds(ms);
}

/**
 * @param experiment with its original duration
 * @returns a sentence that lists the expectations that this run does not check; undefined if it checks all
 */
export function describeUnchecked(
  { experiment, settings, mode }: { experiment: Experiment; settings: Settings; mode: Mode },
  kafkaVersion: string,
): string | undefined {
  const { expectations: checked } = changeFaultDuration(experiment, settings);
  const names = experiment.expectations
    .filter((each) => !checked.includes(each) && isExpected(each, { mode, kafkaVersion }))
    .map(({ name }) => `"${name}"`);
  if (names.length === 0) return undefined;
  const duration = formatSeconds(readDurationMs(settings)!);
  return `with a fault duration of ${duration}, these checks are skipped, because they were written for the original duration: ${names.join(', ')}`;
}

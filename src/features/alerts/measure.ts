import { z } from 'zod';
import type { EventOf, PhaseName } from '../../model/history/entry.ts';
import { trackInjection } from '../../model/history/measures/faults.ts';
import { combineFolds, type Fold, listEvents, mapResult } from '../../model/history/measures/fold.ts';
import { count, ms, msOrNull } from '../../model/history/measures/schema.ts';
import { ceilMs, floorMs } from '../../model/history/measures/time.ts';

const state = z.enum(['fired', 'pending', 'uncertain', 'late', 'false alarm', 'silent', 'no data']);

const alert = z.object({
  name: z.string(),
  severity: z.string().optional(),
  forMs: ms('How long the condition must be true before the alert fires'),
  state: state.describe(
    'How the alert reacted. fired: it fired because of a fault; pending: it would have fired if the fault had lasted longer; uncertain: its condition was true, but describes a change and can end before the alert fires, even if the fault lasts; late: its condition became true just after a healing began, so the healing may have caused it; false alarm: its condition was true without a fault; silent: it did not react; no data: it cannot fire, or it fires only because a Prometheus time series does not exist',
  ),
  afterMs: msOrNull(
    'Time from the first fault until the alert fired (for a pending, uncertain or late alert: until it would have fired if its condition had stayed true); null if never',
  ),
  active: z
    .array(z.object({ fromMs: ms('Start'), toMs: ms('End'), firingMs: msOrNull('When it fired') }))
    .describe('The periods in which the condition of the alert was true, counted from the start of the run'),
  missing: z
    .array(z.string())
    .describe(
      'Why the alert cannot fire: the time series in its query that do not exist, or an error that Prometheus reported',
    ),
});
export type Alert = z.output<typeof alert>;

export const alerts = z
  .object({
    fired: count('Alerts that fired because of a fault'),
    falseAlarms: count('Alerts that fire without a fault'),
    withoutData: count(
      'Number of alerts that cannot fire, usually because a time series in their query does not exist',
    ),
    rules: z.array(alert),
  })
  .nullable()
  .describe('Alert rules that Prometheus evaluated during the run; null if there were none');
export type Alerts = NonNullable<z.output<typeof alerts>>;

export function measureAlerts(): Fold<Alerts | null> {
  const folds = combineFolds({
    events: listEvents('alert'),
    phases: listEvents('phase'),
    processes: listEvents('process'),
    injection: trackInjection(),
  });
  return mapResult(folds, ({ events, phases, processes, injection: { stepNs, tookEffectNs } }) => {
    if (events.length === 0) return null;
    const timesOf = (phase: PhaseName) =>
      phases.filter(({ name }) => name === phase).map(({ timeNs }) => timeNs);
    const times = {
      steadyNs: timesOf('steady').at(-1) ?? 0,
      ...(stepNs === undefined || tookEffectNs === undefined
        ? { stepNs: Infinity, faultNs: Infinity }
        : { stepNs, faultNs: tookEffectNs }),
      healings: timesOf('healing'),
      startedNs: processes.findLast(({ running }) => running)?.timeNs ?? 0,
      recoveredNs: timesOf('recovery').at(-1) ?? 0,
    };
    const rules = events.map((event) => judge(event, times));
    const countOf = (state: Alert['state']) => rules.filter((rule) => rule.state === state).length;
    return {
      fired: countOf('fired'),
      falseAlarms: countOf('false alarm'),
      withoutData: countOf('no data'),
      rules,
    };
  });
}

/** Prometheus reads the nodes every 5 s and evaluates alerts every second, so it notices a condition late. */
const latencyNs = 6e9;

interface Times {
  /** The end of the warm-up. What was over by then is ignored: Prometheus had not read all nodes yet. */
  steadyNs: number;
  /** A clean shutdown is visible before it ends, so before the fault takes effect. */
  stepNs: number;
  faultNs: number;
  /** When the healing of faults began. */
  healings: readonly number[];
  /** When a process started last. */
  startedNs: number;
  /** The cluster was healthy again. */
  recoveredNs: number;
}

function judge(
  { alert: name, severity, forMs, windowMs = Infinity, active, missing, error }: EventOf<'alert'>,
  { steadyNs, stepNs, faultNs, healings, startedNs, recoveredNs }: Times,
): Alert {
  const judged = active.filter(({ toNs }) => toNs >= steadyNs);
  const problems =
    error === undefined ? missing : [...missing, `Prometheus cannot evaluate the rule: ${error}`];
  const healingNs = healings.at(-1) ?? Infinity;
  /**
   * A node that starts again can trigger alerts of its own. Others are late: a broker may hear only then that
   * its session expired.
   */
  const endNs = startedNs >= healingNs ? healingNs + latencyNs : Infinity;
  const caused = judged.filter(({ fromNs }) => fromNs >= stepNs && fromNs < endNs);
  const firingNs = Math.min(...caused.map(({ firingNs }) => firingNs ?? Infinity));
  const findAtHealing = (toleranceNs: number) =>
    caused.find(({ fromNs, toNs }) => healings.some((ns) => fromNs <= ns + toleranceNs && ns <= toNs));
  const pending = findAtHealing(0);
  const late = findAtHealing(latencyNs);
  const sinceFault = (ns: number) => ceilMs(Math.max(0, ns - faultNs));
  const [state, afterMs] = ((): [Alert['state'], number | null] => {
    // With a long `for`, an alert that is always true does not fire in a run.
    const isIndependent = judged.some(
      ({ fromNs, toNs, firingNs }) => fromNs < stepNs && (firingNs !== null || toNs >= recoveredNs),
    );
    // `absent(x)` is always true if x does not exist here.
    if (isIndependent) return [missing.length > 0 ? 'no data' : 'false alarm', null];
    if (firingNs < Infinity) return ['fired', sinceFault(firingNs)];
    if (pending !== undefined)
      return [forMs < windowMs ? 'pending' : 'uncertain', sinceFault(pending.fromNs) + forMs];
    if (late !== undefined) return ['late', sinceFault(late.fromNs) + forMs];
    return [problems.length > 0 ? 'no data' : 'silent', null];
  })();
  return {
    name,
    ...(severity !== undefined && { severity }),
    forMs,
    state,
    afterMs,
    missing: problems,
    active: active.map(({ fromNs, toNs, firingNs }) => ({
      fromMs: floorMs(Math.max(0, fromNs)),
      toMs: ceilMs(Math.max(0, toNs)),
      firingMs: firingNs === null ? null : ceilMs(Math.max(0, firingNs)),
    })),
  };
}

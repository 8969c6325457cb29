/** The parts of a service outlive a run. They reach the clock and the history of the present one here. */
import type { Say } from '../../../base/say.ts';
import { createEmit, type Emit, type RunClock } from '../../../model/history/clock.ts';
import type { Entry } from '../../../model/history/entry.ts';
import { combineFolds } from '../../../model/history/measures/fold.ts';
import { trackGroupHistory } from '../measure/group-history.ts';
import { trackWireHistory } from '../measure/wire-history.ts';
import { buildProgress, type ServiceProgress } from '../progress/progress.ts';
import { type LateOutputs, trackLateOutputs } from './late-outputs.ts';
import type { RuntimeContext } from './runtime.ts';

export interface ServiceRun extends Omit<RuntimeContext, 'emit'> {
  clock: RunClock;
  record(entry: Entry): void;
}

export interface CurrentRun extends RuntimeContext {
  clock: RunClock;
  late: LateOutputs;
  /** Aborts the signal, as any run does that ends early. */
  fail(error: unknown): void;
  enter(run: ServiceRun): void;
  /** Of the present run until now, without the lines of the inputs. */
  getProgress(): ServiceProgress;
}

const trackGroups = () => combineFolds({ group: trackGroupHistory(), wire: trackWireHistory() });

export function followRuns(first: ServiceRun, patienceMs: number): CurrentRun {
  const failure = new AbortController();
  const late = trackLateOutputs(patienceMs);
  let run: ServiceRun;
  let groups = trackGroups();
  const enter = (next: ServiceRun): void => {
    [run, groups] = [next, trackGroups()];
    const { signal } = next;
    if (signal.aborted) failure.abort(signal.reason);
    signal.addEventListener('abort', () => failure.abort(signal.reason));
  };
  const record = (entry: Entry): void => {
    groups.add(entry);
    run.record(entry);
  };
  const emit: Emit = (body) => {
    const own = body.kind === 'output' ? late.divert(body) : body;
    if (own !== undefined) createEmit(run.clock, record)(own);
  };
  const say: Say = (line) => run.say(line);
  enter(first);
  return {
    enter,
    emit,
    say,
    late,
    clock: {
      get startedAt() {
        return run.clock.startedAt;
      },
      now: () => run.clock.now(),
      at: (steadyMs) => run.clock.at(steadyMs),
    },
    getProgress() {
      const { group, wire } = groups.result();
      return buildProgress({ ...group, wire, inputs: [], untilNs: run.clock.now() });
    },
    logFileOf: first.logFileOf && ((name) => run.logFileOf!(name)),
    signal: failure.signal,
    fail: (error) => failure.abort(error),
  };
}

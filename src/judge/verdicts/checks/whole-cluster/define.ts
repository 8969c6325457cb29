import type { Breakable } from '../../../../model/history/breakable.ts';
import type { WholeCluster } from '../../../../model/history/measures/whole-cluster/index.ts';
import { type Check, type CheckedRun, isObjection, type Judgement } from '../../../extensions/check.ts';

interface Definition extends Pick<Check, 'id' | 'title'> {
  /** What an experiment lists under `breaks` if it breaks this on purpose. */
  subject: Breakable;
  /** @returns undefined if the run could not observe it */
  judge(cluster: WholeCluster, run: CheckedRun): Judgement | undefined;
}

/** Runs of earlier versions did not observe the whole cluster, so the check does not apply to them. */
export const defineClusterCheck = ({ subject, judge, ...names }: Definition): Check => ({
  ...names,
  judge(run) {
    const result = run.wholeCluster && judge(run.wholeCluster, run);
    if (result === undefined || !isObjection(result) || !run.breaks?.includes(subject)) return result;
    return { state: 'not-checked', finding: `on purpose: ${result.finding}`, gaps: [] };
  },
});

/** @param logged an error with its quotation marks */
export const addLogged = (clause: string, logged: string | null): string =>
  logged === null ? clause : `${clause}, and logged ${logged}`;

export const adviceOnDefect =
  'Unless your settings explain this, it is a defect of Kafka: try another release. The logs are in the folder nodes/ of the run.';

/** Measures a change that somebody else makes: an ordinary run, with the change in place of a method. */
import { unlessAborted } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { formatDuration } from '../../base/text/words.ts';
import {
  matchRequestedSettings,
  type SettingTest,
} from '../../drivers/attached/kubernetes/strimzi/intentions.ts';
import { type Admin, openAdmin } from '../../kafka/requests/admin.ts';
import { surveyCluster } from '../../kafka/requests/describe-cluster.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { ClusterDescription } from '../../model/cluster/description.ts';
import { defaultSizes } from '../../model/cluster/mode.ts';
import type { EventBody } from '../../model/history/entry.ts';
import type { Change } from '../../runner/change.ts';
import type { SuiteReporter } from '../../runner/suite/run-suite.ts';
import { checkServices } from '../../session/check-runs.ts';
import { openSession } from '../../session/session.ts';
import { keepComparable } from './comparable.ts';
import { compareDescriptions } from './differences.ts';
import { watchedDriver } from './driver.ts';
import { findExpiredGroups } from './expired-offsets.ts';
import { type FollowedOperator, followOperator, type Operator } from './follow-operator.ts';
import { followRestarts, type Restarts } from './follow-restarts.ts';
import { findMarksFile, followMarks } from './marks.ts';
import { collectEvidence } from './observers/index.ts';
import type { WatchPlan, WatchRequest } from './plan.ts';

export type Ending = Omit<Extract<EventBody, { kind: 'change-ended' }>, 'kind'>;

/** Who makes the change. */
export interface Changer {
  /** For reports; null if there is no command. */
  command: string | null;
  /** Is called when all is measured. Returns when the change is over. */
  act(tools: {
    marksFile: string;
    mark(text: string): void;
    /** Keeps the verdict from being a go. */
    doubt(what: string): void;
    operator?: FollowedOperator | undefined;
    restarts: Restarts;
  }): Promise<Ending>;
  /** Ends the watch at once, with a report. */
  cutShort: AbortSignal;
}

interface WatchContext {
  say: Say;
  /** Ends the watch without a report. */
  signal: AbortSignal;
  begin: SuiteReporter['begin'];
}

/** Corrections of the system time are smaller. */
const noticeableSleepMs = 3_000;

/** @throws UsageError if the folder of the results cannot be used */
export async function watchChange(
  plan: WatchPlan,
  { out, maxOutageMs, repeatCommand, waitForOperator }: WatchRequest,
  { command, act, cutShort }: Changer,
  { say, signal, begin }: WatchContext,
) {
  await checkServices([plan], { signal });
  await using session = await openSession({ what: 'watch', out, seed: 1 }, say, signal);
  const { folder } = session;
  const { allowed } = plan;
  await using cleanUp = new AsyncDisposableStack();
  let start: { access: Access; admin: Admin; description: ClusterDescription } | undefined;
  const describeStart = async (access: Access) => {
    const admin = cleanUp.use(openAdmin(access, 'kafka-chaos'));
    start = { access, admin, description: await surveyCluster(admin) };
  };
  const restarts = followRestarts(plan.cluster.brokers.length, plan.experiment.healAtMostMs);
  const change: Change = {
    cutShort,
    async observe(observation) {
      const witness = await collectEvidence(plan, start!.access, observation);
      return {
        ...witness,
        notice(entry) {
          witness.notice(entry);
          restarts.notice(entry);
        },
      };
    },
    async happen({ enter, emit, signal: disturbed }) {
      const marksFile = findMarksFile(folder);
      const mark = (text: string) => emit({ kind: 'mark', text });
      // Marks may follow while the cluster recovers.
      cleanUp.use(followMarks(marksFile, mark));
      const [beganMs, runningMs] = [Date.now(), performance.now()];
      enter('fault');
      emit({
        kind: 'change-began',
        command,
        maxOutageMs,
        allowed: [...allowed],
      });
      const doubt = (what: string) => emit({ kind: 'trouble', what });
      const note = (quote: string) => emit({ kind: 'operator-warning', quote });
      using operator =
        plan.operator && followOperator(plan.operator, { mark, note, doubt }, waitForOperator === true);
      const ending = await unlessAborted(act({ marksFile, mark, doubt, operator, restarts }), disturbed);
      emit({ kind: 'change-ended', ...ending });
      // The clock of the run does not advance while the machine is suspended.
      const sleptMs = Date.now() - beganMs - (performance.now() - runningMs);
      if (sleptMs > noticeableSleepMs)
        emit({
          kind: 'trouble',
          what: `this machine was asleep for ${formatDuration(sleptMs)} and measured nothing in that time`,
        });
    },
    async compare() {
      const { admin, description } = start!;
      try {
        const { before, after, unsupported } = keepComparable(description, await surveyCluster(admin));
        const expired = await findExpiredGroups(admin, before, after);
        const isRequested = plan.operator && (await readRequestedSettings(plan.operator));
        return { ...compareDescriptions(before, after, allowed, expired, isRequested), unsupported };
      } catch (error) {
        return {
          kind: 'trouble',
          what: `the cluster could not be compared with its state before the change: ${(error as Error).message}`,
        };
      }
    },
  };
  const { experiment, objectives, cluster } = plan;
  const run = {
    index: 0,
    n: 1,
    experiment,
    objectives,
    mode: cluster.topology.mode,
    sizes: defaultSizes,
    settings: experiment.settings,
    command: repeatCommand,
  };
  const driver = watchedDriver(plan, { folder, onProvided: describeStart }, say);
  return await session.run([run], driver, { change, retry: false, begin });
}

const readRequestedSettings = async ({ first, latest, read }: Operator): Promise<SettingTest> =>
  matchRequestedSettings(first.kafka, (await read().catch(latest)).kafka);

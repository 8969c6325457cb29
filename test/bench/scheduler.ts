/**
 * A simulation: replays the phases of stored runs through the real timetable, for machines of several sizes.
 * Every phase takes as long as it did when it was recorded, so more processors only add clusters.
 */

import { join } from 'node:path';
import { median, range, sum } from 'd3-array';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { getFinalResults } from '../../src/judge/verdicts/outcomes.ts';
import type { Mode } from '../../src/model/cluster/mode.ts';
import { parseSettings } from '../../src/model/cluster/settings.ts';
import type { Turn } from '../../src/model/cluster/turn.ts';
import { wantCluster } from '../../src/model/cluster/wanted-cluster.ts';
import { loadExperiment } from '../../src/runner/experiment/load.ts';
import { expandMethod } from '../../src/runner/method.ts';
import { divideQueue } from '../../src/runner/suite/divide-queue.ts';
import { type Planned, plan } from '../../src/runner/suite/plan.ts';
import { findClusterKey, planSharing } from '../../src/runner/suite/share-clusters.ts';
import { bootTurn, removalTurn } from '../../src/runner/turns/boot-in-turns.ts';
import { listPhases, planParts } from '../../src/runner/turns/plan-parts.ts';
import { chooseWarmUpTurn } from '../../src/runner/turns/run-turns.ts';
import { countClusters, needsWholeMachine } from '../../src/session/parallel/count-clusters.ts';
import { createTimetable } from '../../src/session/parallel/timetable.ts';

type Recorded = Planned & { run: Run; tookMs: number };
interface Work {
  turn?: Turn | undefined;
  ms: number;
}

const tickMs = 200;
const rest: Turn = { phases: [] };

/** @param folder results of `--parallel 1` with built-in experiments; by default three stored suites */
export async function benchScheduler(_repeats: number, folder?: string): Promise<boolean> {
  const stored = ['core', 'night', 'zookeeper-session-timeout'];
  for (const each of folder ? [folder] : stored.map((name) => join('results/reference', name))) {
    const { runs, isShared } = await readRecorded(each);
    const aloneMs = simulate(runs, isShared, 2, 1).ms;
    const recordedMs = sum(runs, ({ tookMs }) => tookMs);
    console.log(
      `${each}: ${runs.length} runs, recorded ${toSeconds(recordedMs)}, simulated ${toSeconds(aloneMs)}`,
    );
    for (const processors of [4, 8, 16]) {
      const clusters = countClusters(runs, 1, { processors, memoryBytes: processors * 4 * 1024 ** 3 });
      const { ms, repeated } = simulate(runs, isShared, processors, clusters);
      const share = Math.round((100 * ms) / aloneMs);
      console.log(
        `  simulation of ${processors} cores: ${clusters} clusters, ${toSeconds(ms)} (${share} %), ${repeated} runs repeated`,
      );
    }
  }
  return true;
}

const toSeconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

async function readRecorded(folder: string): Promise<{ runs: Recorded[]; isShared: boolean }> {
  const { results, sweep } = readResults(folder);
  const runs: Recorded[] = [];
  for (const { experiment, mode, set = [], run, n, tookMs, kafkaVersion } of getFinalResults(results)) {
    // Some experiments have been renamed since.
    const loaded = await loadExperiment(experiment).catch(() => undefined);
    if (run === undefined || loaded === undefined) continue;
    const cluster = wantCluster([mode as Mode], { kafka: kafkaVersion }, parseSettings(set));
    const [planned] = plan([loaded], cluster, { skipUnfit: true });
    if (planned !== undefined) runs.push({ ...planned, n, run, tookMs });
  }
  return sweep
    ? { runs, isShared: false }
    : { runs: planSharing(runs).planned as Recorded[], isShared: true };
}

const findPhaseMs = ({ phases }: Run, name: string): number | undefined =>
  phases.findLast((each) => each.name === name)?.atMs;

/** The history has no steps, so the recorded time is spread over those that have no fixed duration. */
function listMeasuredWork({ experiment, run }: Recorded): Work[] {
  const steps = expandMethod(experiment.method, run.seed);
  const parts = planParts(experiment, steps);
  const fixedMs = [
    experiment.steadyMs,
    ...steps.map((step) => (step.do === 'wait' ? step.durationMs : 0)),
    0,
  ];
  const [steadyMs, recoveryMs] = [findPhaseMs(run, 'steady')!, findPhaseMs(run, 'recovery')!];
  const healingMs = Math.min(findPhaseMs(run, 'healing') ?? recoveryMs, recoveryMs);
  const healing = steps.findLastIndex((step) => step.do === 'heal') + 1 || steps.length + 1;
  const spread = (from: number, to: number, totalMs: number): number[] => {
    const weights = range(from, to).map((i) =>
      fixedMs[i] ? 0 : steps[i - 1]?.do.startsWith('await') ? 10 : 1,
    );
    const leftMs = Math.max(0, totalMs - sum(fixedMs.slice(from, to)));
    return weights.map((weight, i) => fixedMs[from + i] || (leftMs * weight) / sum(weights));
  };
  const timesMs = [
    ...spread(0, healing, healingMs - steadyMs),
    ...spread(healing, fixedMs.length, recoveryMs - healingMs),
    experiment.recoveryMs,
  ];
  const work = parts.map(({ demand, releasesWithinMs }, i): Work => {
    const isDue = i > 0 && parts[i - 1]!.releasesWithinMs === undefined;
    const changes = demand !== parts[i - 1]?.demand || releasesWithinMs !== undefined;
    return { turn: changes ? { phases: listPhases(parts.slice(i)), isDue } : undefined, ms: timesMs[i]! };
  });
  return [...work, { turn: rest, ms: run.durationMs - recoveryMs - experiment.recoveryMs }];
}

function simulate(runs: readonly Recorded[], isShared: boolean, processors: number, clusters: number) {
  const booted = runs.filter(({ run }) => run.cluster.bootMs! > 0);
  const bootMs = median(booted, ({ run }) => run.cluster.bootMs)!;
  const coldMs = median(booted, ({ run }) => findPhaseMs(run, 'steady'))!;
  const removalMs = median(booted, ({ run, tookMs }) => tookMs - run.cluster.bootMs! - run.durationMs)!;
  let [nowMs, repeated] = [0, 0];

  /** Each `yield` returns whether the turn was late. */
  function* serve(takeNext: () => Planned | undefined): Generator<Work, void, boolean> {
    let key: string | undefined;
    for (let next = takeNext() as Recorded; next; next = takeNext() as Recorded) {
      const isWarm = key !== undefined && key === findClusterKey(next);
      if (key !== undefined && !isWarm) yield { turn: removalTurn, ms: removalMs };
      if (!isWarm) yield { turn: bootTurn, ms: next.run.cluster.bootMs || bootMs };
      const isAsRecorded = isWarm === (next.run.cluster.bootMs === 0);
      const warmUpMs = isAsRecorded || isWarm ? findPhaseMs(next.run, 'steady')! : coldMs;
      yield { turn: chooseWarmUpTurn(next.experiment, isWarm), ms: warmUpMs };
      let wasLate = false;
      for (const work of listMeasuredWork(next)) wasLate = (yield work) || wasLate;
      if (wasLate) {
        repeated++;
        const ms = removalMs + bootMs + next.run.durationMs;
        yield { turn: { phases: [{ demand: 'busy', ms: Infinity }] }, ms };
      }
      key = isShared ? findClusterKey(next) : undefined;
      if (key === undefined) yield { turn: removalTurn, ms: removalMs };
      yield { turn: rest, ms: 0 };
    }
    if (key !== undefined) yield { turn: removalTurn, ms: removalMs };
    yield { turn: rest, ms: 0 };
  }
  const play = (takers: (() => Planned | undefined)[]): void => {
    const timetable = createTimetable(processors, () => nowMs);
    let lanes = takers.map((each) => ({
      work: serve(each),
      seat: timetable.addSeat(),
      untilMs: 0,
      isLate: false,
    }));
    for (; lanes.length > 0; nowMs += tickMs) {
      timetable.review();
      lanes = lanes.filter((lane) => {
        while (lane.untilMs < nowMs + tickMs / 2) {
          const { done, value } = lane.work.next(lane.isLate);
          if (done) return false;
          const askedMs = nowMs;
          const begin = (): void => {
            lane.untilMs = nowMs + value.ms;
            lane.isLate = value.turn?.isDue === true && nowMs - askedMs > tickMs;
          };
          lane.untilMs = Infinity;
          if (value.turn === undefined) begin();
          else lane.seat.request(value.turn, begin);
        }
        return true;
      });
    }
  };
  const queue: Planned[] = [...runs];
  const openLane = divideQueue(queue, { isShared, isAlone: needsWholeMachine });
  if (clusters > 1) play(range(clusters).map(openLane));
  play([() => queue.shift()]);
  return { ms: nowMs, repeated };
}

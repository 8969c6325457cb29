import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { EnvironmentError } from '../../base/errors.ts';
import { writeWholeFile } from '../../base/write-files.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { readRunFile } from '../../judge/storage/read-results.ts';
import { getFinalResults } from '../../judge/verdicts/outcomes.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import { mergeSizes } from '../../model/cluster/mode.ts';
import { formatSettings } from '../../model/cluster/settings.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { type RunPlan, runExperiment } from '../../runner/run.ts';
import { applySetup } from '../../runner/suite/apply-setup.ts';
import { plan } from '../../runner/suite/plan.ts';
import type { Executor } from '../../runner/suite/run-suite.ts';
import type { Session } from '../../session/session.ts';
import type { TeamSetup } from '../../session/team-setup.ts';
import { createExperiment, type Subject } from './create-experiment.ts';
import { writeBugReport, writeExperiment } from './finding-files.ts';
import { type Judged, judge } from './judge.ts';
import { giveClientsTime } from './missing-client.ts';
import type { Seeker } from './search.ts';
import type { Counterexample } from './search-file.ts';

/** Enough to see whether a finding happens always, often or rarely. */
const repeats = 5;
/** Each repetition also starts the service, and the reduction has already repeated the violation. */
const repeatsWithService = 2;

/**
 * Nothing is timed, so clusters may become old. A new one from time to time shows what depends on their age.
 */
export const clusterForMs = 30 * 60_000;

interface SeekerOptions extends Pick<Seeker, 'saved'> {
  driver: Driver;
  /** One for each schedule that runs at the same time. Without them, this process executes the runs. */
  executors?: Executor[] | undefined;
  /** It has one mode. */
  cluster: WantedCluster;
  session: Session;
  subject: Subject;
  equip: TeamSetup['equip'];
}

/** A schedule gets a cluster that may have served others. Repetitions of a finding get new ones. */
export function createSeeker(options: SeekerOptions): Seeker {
  const { driver, executors = [], cluster, equip, saved, session, subject } = options;
  let renewedMs = performance.now();
  const { say, signal, seed } = session;
  const quiet = { progress() {}, happened() {}, show() {}, say };
  const execute = async (plan: RunPlan): Promise<Run> => {
    const executor = executors.pop();
    if (executor === undefined) return await runExperiment(driver, plan, quiet, signal);
    return await executor.run(plan, quiet, signal).finally(() => executors.push(executor));
  };
  return {
    say,
    saved,
    async run(made, folder) {
      mkdirSync(folder, { recursive: true });
      // Shared clusters with a service have no age limit of their own.
      if (subject.hasService && performance.now() - renewedMs > clusterForMs) {
        await driver.removeIdle?.();
        renewedMs = performance.now();
      }
      const [planned] = plan([giveClientsTime(equip(made))], cluster);
      const run = await execute({ ...planned!, seed, folder });
      // Such a run says nothing about its schedule, and the next one would fail as well.
      const failure = run.harness.troubles.find(({ task }) => task === 'environment');
      if (failure !== undefined) throw new EnvironmentError(failure.what);
      return run;
    },
    confirm: (finding, number) => repeatFinding(finding, `found-${number}`, options),
  };
}

async function repeatFinding(
  { what, shortest, faults, client }: Counterexample,
  name: string,
  { driver, cluster, equip, session, subject }: SeekerOptions,
): Promise<Judged[]> {
  const { hasService } = subject;
  const made = createExperiment(
    name,
    `These faults made a check fail: ${what}.`,
    shortest?.faults ?? faults,
    // As in the search: not every fault is possible at its time in each run.
    { optional: true, healInOrder: shortest?.healInOrder ?? false, client, ...subject },
  );
  const experiment: Experiment = { ...giveClientsTime(equip(made)), modes: cluster.modes };
  const parent = session.folder;
  const folder = join(parent, name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);

  const { settings } = cluster;
  const planned = plan([experiment], cluster, {
    repeat: hasService ? repeatsWithService : repeats,
    set: formatSettings(settings),
  });
  // The experiment file has to fail without the earlier faults that this service has been through.
  if (hasService) await driver.removeIdle?.();
  const { suite } = await session.run(planned, driver, {
    what: name,
    folder,
    startedAt: new Date().toISOString(),
  });
  session.signal.throwIfAborted();

  const runs = getFinalResults(suite.results).flatMap(({ run, folder }) =>
    run === undefined ? [] : [{ run, folder, judged: judge(run) }],
  );
  const broken = runs.filter(({ judged }) => judged.judgement === 'broken');
  const own = { experiment, settings, mode: cluster.modes[0]!, sizes: mergeSizes(cluster.sizes) };
  const found = applySetup(own, cluster.setup);
  writeWholeFile(join(parent, `${name}.ts`), writeExperiment(found));
  const example = broken[0] ? join(folder, broken[0].folder) : join(parent, `${name}-first`);
  // A copied search may be without its runs.
  if (existsSync(example)) {
    const evidence = { run: readRunFile(example), logFolder: join(example, 'nodes') };
    const counts = { broken: broken.length, repeats: runs.length };
    writeWholeFile(join(parent, `${name}.md`), writeBugReport(found, { ...evidence, ...counts }));
  }
  return runs.map(({ judged }) => judged);
}

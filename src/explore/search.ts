/** Looks for faults that break a guarantee: makes up schedules, runs them, and takes apart those that do. */
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { explainError } from '../base/defect.ts';
import { causes, EnvironmentError, isDiskFull, UsageError } from '../base/errors.ts';
import type { Run } from '../results/run-json.ts';
import type { Experiment } from '../runner/experiment.ts';
import type { CheckedUse } from '../runner/fault-use.ts';
import { createRandom } from '../runner/random.ts';
import type { ScheduledFault } from '../runner/steps/schedule.ts';
import { createCoverage, listSituations } from './coverage.ts';
import { createExperiment, type Judged, judge } from './judge.ts';
import { makeUpSchedule } from './make-up.ts';
import type { ClientService } from './missing-client.ts';
import { type Finding, type Search, writeSearch } from './search-file.ts';
import { shrink } from './shrink.ts';

export interface Seeker {
  /** Runs an experiment, and writes its results into a new folder. */
  run(experiment: Experiment, folder: string): Promise<Run>;
  /** Repeats the shortest schedule of a finding, and writes its files. */
  confirm(finding: Finding, number: number): Promise<Judged[]>;
  say(line: string): void;
  /** The state was stored, after every run. */
  saved(): void;
}

interface SearchPlan {
  /** Everything that a schedule can have. */
  choices: readonly CheckedUse[];
  /** How long to search, with the time before an interruption. */
  forMs: number;
  folder: string;
}

const mostFailures = 3;

/** @throws the last error if nothing can run any more; the search can be continued later */
export async function continueSearch(
  search: Search,
  { choices, forMs, folder }: SearchPlan,
  { run, confirm, say, saved }: Seeker,
  signal: AbortSignal,
): Promise<void> {
  const coverage = createCoverage();
  const leads: ScheduledFault[][] = [];
  const remember = ({ faults, situations }: Search['runs'][number]) => {
    if (coverage.add(faults, situations)) leads.push(faults);
  };
  for (const each of search.runs) remember(each);

  let lastMs = performance.now();
  const save = () => {
    const nowMs = performance.now();
    search.spentMs += nowMs - lastMs;
    lastMs = nowMs;
    writeSearch(folder, search);
    saved();
  };
  // An interruption of the first run can be continued, too.
  save();

  const lastRun = join(folder, 'last-run');
  let failures = 0;
  /** Runs faults, once more if the machine was the problem, or if a client may come back later. */
  const test = async (
    name: string,
    faults: readonly ScheduledFault[],
    how: { healInOrder?: boolean } = {},
  ): Promise<Judged & { situations: string[] }> => {
    let client: ClientService | undefined;
    for (;;) {
      const options = { optional: true, client, ...how };
      const experiment = createExperiment(name, 'Made up by a search.', faults, options);
      try {
        rmSync(lastRun, { recursive: true, force: true });
        const result = await run(experiment, lastRun);
        failures = 0;
        const judged = judge(result);
        const isTooEarly = judged.judgement === 'unknown' && judged.client !== undefined;
        if (!isTooEarly || client !== undefined) return { ...judged, situations: listSituations(result) };
        say(`${name} runs again, for longer: ${judged.what}`);
        client = judged.client;
      } catch (error) {
        signal.throwIfAborted();
        const [cause] = causes(error);
        if (cause instanceof UsageError || isDiskFull(cause) || ++failures >= mostFailures) throw error;
        say(`${name} did not run: ${explainError(cause)}`);
      }
    }
  };

  const explore = async () => {
    const beganMs = performance.now();
    const number = search.runs.length + 1;
    const faults = makeUpSchedule(choices, createRandom(search.seed + number), coverage, leads);
    const { judgement, what, guarantee, client, situations } = await test(`explored-${number}`, faults);
    const tookMs = Math.round(performance.now() - beganMs);
    const result = { faults, judgement, situations, tookMs, ...(what !== undefined && { what }) };
    search.runs.push(result);
    remember(result);
    say(`${number}: ${faults.map(({ fault }) => fault).join(', ')}: ${what ?? judgement}`);
    if (guarantee !== undefined && !search.findings.some((each) => explains(each, guarantee, faults))) {
      const found = { guarantee, what: what!, faults, tried: {}, repeats: [], ...(client && { client }) };
      const number = search.findings.push(found);
      // It may never happen again.
      const kept = join(folder, `found-${number}-first`);
      rmSync(kept, { recursive: true, force: true });
      renameSync(lastRun, kept);
    }
    save();
  };

  const takeApart = async (finding: Finding) => {
    const number = search.findings.indexOf(finding) + 1;
    say(`taking apart finding ${number}: ${finding.what}`);
    let tests = 0;
    const keyOf = (some: readonly ScheduledFault[]) =>
      some.map((each) => finding.faults.indexOf(each)).join();
    const isBroken = async (some: readonly ScheduledFault[]) => {
      const key = keyOf(some);
      // With fewer faults, nodes may return in another order, and that order may matter.
      for (const healInOrder of finding.tried[key] === undefined ? [true, false] : []) {
        const { guarantee } = await test(`found-${number}-part-${++tests}`, some, { healInOrder });
        const isSame = guarantee === finding.guarantee;
        finding.tried[key] = isSame ? (healInOrder ? 'broken in order' : 'broken') : 'intact';
        if (isSame) break;
      }
      say(`${some.map(({ fault }) => fault).join(', ')}: ${finding.tried[key]}`);
      save();
      return finding.tried[key] !== 'intact';
    };
    if (finding.shortest === undefined) {
      const isRepeatable = await isBroken(finding.faults);
      const faults = isRepeatable ? await shrink(finding.faults, isBroken) : finding.faults;
      finding.shortest = {
        faults: faults as [ScheduledFault],
        healInOrder: finding.tried[keyOf(faults)] === 'broken in order',
      };
      save();
    }
    const repeated = await confirm(finding, number);
    // Otherwise the search would try it again and again.
    if (repeated.length === 0) throw new EnvironmentError(`no repetition of finding ${number} could run`);
    finding.repeats = repeated.map(({ judgement }) => judgement);
    save();
  };

  for (;;) {
    signal.throwIfAborted();
    const open = search.findings.find(({ repeats }) => repeats.length === 0);
    if (open !== undefined) await takeApart(open);
    else if (search.spentMs + estimateNextMs(search) < forMs) await explore();
    else break;
  }
}

export const makeUpFirst = ({ seed }: Search, choices: readonly CheckedUse[]): ScheduledFault[] =>
  makeUpSchedule(choices, createRandom(seed + 1), createCoverage(), []);

/** The longest of the last five schedules. An earlier one may have waited for a machine that was not ready. */
const estimateNextMs = ({ runs }: Search) => Math.max(0, ...runs.slice(-5).map(({ tookMs = 0 }) => tookMs));

/** Whether a schedule contains all faults of a finding, in their order. */
function explains(
  { guarantee, shortest }: Finding,
  broken: string,
  faults: readonly ScheduledFault[],
): boolean {
  if (guarantee !== broken || shortest === undefined) return false;
  const needed = shortest.faults;
  const nameOf = ({ fault, target }: ScheduledFault) => `${fault} ${JSON.stringify(target)}`;
  let next = 0;
  for (const each of faults) if (next < needed.length && nameOf(each) === nameOf(needed[next]!)) next++;
  return next === needed.length;
}

/** `bisect`: finds the release, or the one setting, that made a measure worse. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { exitStatus, UsageError } from '../../base/errors.ts';
import { formatEstimate, pluralize, wrapParagraph } from '../../base/text/words.ts';
import { defaultThreshold } from '../../judge/analysis/compare/compare.ts';
import type { Results } from '../../judge/formats/suite-json.ts';
import { formatMeasure } from '../../judge/numbers/format-measure.ts';
import { type Measure, readMeasure } from '../../judge/numbers/measures.ts';
import { computeMedianInterval } from '../../judge/numbers/median.ts';
import { getComparableValue } from '../../judge/numbers/outage-parts.ts';
import { getFinalResults } from '../../judge/verdicts/outcomes.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { completeVersion } from '../../model/cluster/mode.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { refuseUnmeasured } from '../../runner/experiment/unmeasured.ts';
import { estimateNight } from '../../runner/suite/estimate.ts';
import { plan } from '../../runner/suite/plan.ts';
import { readKafkaSettings } from '../../session/ask-engine.ts';
import { loadExperiments } from '../../session/options/arguments.ts';
import { readClusterFlags, requireOneMode } from '../../session/options/cluster.ts';
import type { CommandOf, RequestOf } from '../../session/options/command.ts';
import { chooseSeed, isVersion } from '../../session/options/values.ts';
import { findCompletedRuns, readEarlierResults } from '../../session/resume.ts';
import { describeSession, openSession, type Session } from '../../session/session.ts';
import { chooseModes, readTeamCluster } from '../../session/team-cluster.ts';
import { resolveSetup } from '../../session/team-setup.ts';
import { addSetup } from '../../session/test-cluster.ts';
import { type Candidate, goodFolder, listConfigurations, listReleases, readEnd } from './candidates.ts';
import { bisectCommand } from './definition.ts';
import {
  type Bisection,
  compareMeasure,
  countMostMeasured,
  bisect as findFirstBad,
  firstRuns,
  mostRuns,
} from './search.ts';

/** @returns the exit status: inconclusive if the ends do not differ */
export const bisect: CommandOf<typeof bisectCommand> = async (
  { experiment: name, ...flags },
  { say, handleSignals, project },
) => {
  const signal = handleSignals();
  if (name === undefined) throw new UsageError('specify one experiment, such as kill-leader');
  const measure = readMeasure(flags.measure ?? 'produce.longestMs');
  const [named] = await loadExperiments([name]);
  const { good, bad, areVersions } = readEnds(flags);
  // Two configuration files take the place of the team's own.
  const options = areVersions
    ? { ...flags, kafka: completeVersion(bad) }
    : { ...flags, brokerConfig: undefined };
  const {
    files,
    equip,
    cluster: ofTeam,
  } = await resolveSetup(bisectCommand.setup, options, { project, say });
  const experiment = equip(named!);
  const ofEnds = areVersions ? ofTeam : readTeamCluster(flags, { brokerConfig: readEnd('--bad', bad) });
  const requested = readClusterFlags({ ...flags, kafka: ofTeam.kafkaVersion }, chooseModes(ofEnds));
  const cluster = await addSetup(requested, files, { say, signal, dryRun: true });
  requireOneMode(cluster, 'bisect works with one mode at a time');

  // Which settings Kafka has can be asked only of its image.
  const known = areVersions
    ? undefined
    : await readKafkaSettings(cluster, 'nodes', { say, signal, dryRun: flags.dryRun });
  const { points, untested } = areVersions
    ? { points: listReleases(completeVersion(good), completeVersion(bad), cluster.settings), untested: [] }
    : listConfigurations([good, bad], cluster, experiment.topic, known);
  // An experiment that does not fit is refused before a folder is created.
  const plans = points.map(({ kafkaVersion, settings }, i) =>
    // The first point has the oldest Kafka, which supports the fewest clients.
    plan([experiment], { ...cluster, kafkaVersion, settings }, { say: i === 0 ? say : undefined }),
  );
  refuseUnmeasured(measure, plans.flat(), cluster);

  const { out } = flags;
  const isResumed = readEarlierResults(out && join(out, points[0]!.folder)) !== undefined;
  const wanted = {
    what: `bisect-${experiment.name}`,
    out,
    seed: chooseSeed(flags.seed),
    isResumed,
    planned: plans.at(-1)!,
    cluster,
  };
  const extent = `${pluralize(points.length - 1, 'step')} between ${good} and ${bad}`;
  const mostMeasured = countMostMeasured(points.length);
  const pointMs = firstRuns * estimateNight(wanted.planned, wanted.seed).greenMs;
  const estimate = `the search measures up to ${mostMeasured} points, and takes ${formatEstimate(mostMeasured * pointMs)} if ${firstRuns} runs of each show the difference`;
  const remark =
    untested.length === 0
      ? ''
      : `\nThese settings are not tested, because the test cluster does not use them: ${untested.join(', ')}.`;
  say(wrapParagraph(estimate));
  if (flags.dryRun) {
    const steps = points.slice(1).map(({ name }) => `\n  ${name}`);
    const { text: last, status } = await describeSession(wanted, say, signal);
    process.stdout.write(
      `${extent}:${steps.join('')}${remark}\n\nAll runs follow the same plan. This is the plan for ${bad}:\n\n${last}`,
    );
    return status;
  }
  await using session = await openSession(wanted, say, signal);
  say(`${extent}; to resume ${session.howToResume}`);

  const numbers = new Map<number, number>();
  const measureAt = (index: number, atLeast: number) => {
    const place = `point ${numbers.getOrInsert(index, numbers.size + 1)} of up to ${mostMeasured}`;
    const laterMs = (mostMeasured - numbers.size) * pointMs;
    return measureCandidate(
      points[index]!,
      atLeast,
      { experiment, cluster, files, session },
      { place, laterMs },
    );
  };
  const found = await findFirstBad(points.length, measureAt, (base, head) =>
    compareMeasure(base, head, measure, defaultThreshold),
  );
  const medianOf = async (index: number) => formatMedian(await measureAt(index, 1), measure);
  const before = await medianOf(found.isWorse ? found.firstBad - 1 : 0);
  const after = await medianOf(found.firstBad);
  const answer = found.isWorse
    ? describeFound(found, points, { experiment: experiment.name, measure, before, after })
    : `${bad} is not worse than ${good} in ${experiment.name}: ${measure} is ${before} with ${good}, and ${after} with ${bad}.`;
  process.stdout.write(`\n${answer}${remark}\n\n`);
  return found.isWorse ? exitStatus.passed : exitStatus.inconclusive;
};

function readEnds({ good, bad }: Pick<RequestOf<typeof bisectCommand>, 'good' | 'bad'>): {
  good: string;
  bad: string;
  areVersions: boolean;
} {
  if (good === undefined || bad === undefined) {
    throw new UsageError('--good and --bad are both required: two versions, or two server.properties files');
  }
  const areVersions = isVersion(good);
  if (isVersion(bad) !== areVersions) {
    throw new UsageError(`--good ${good} --bad ${bad}: specify either two versions or two files`);
  }
  return { good, bad, areVersions };
}

/**
 * Each candidate has its own folder, and gets more runs only when they are needed. Those of an interrupted
 * bisection count.
 * @returns results with at least so many runs
 */
async function measureCandidate(
  { name, folder: ownFolder, kafkaVersion, settings }: Candidate,
  atLeast: number,
  {
    experiment,
    cluster: wanted,
    files,
    session,
  }: { experiment: Experiment; cluster: WantedCluster; files: SetupFiles; session: Session },
  { place, laterMs }: { place: string; laterMs: number },
): Promise<Results> {
  const folder = join(session.folder, ownFolder);
  const cluster = await addSetup({ ...wanted, kafkaVersion, settings, isVersionOpen: false }, files, session);
  const before = readEarlierResults(folder);
  const results = before?.results ?? [];
  const planned = plan([experiment], cluster, { repeat: Math.max(atLeast, ...results.map(({ n }) => n)) });
  // The name has the values of the setting, which the results do not have. The first one is only that of a
  // file.
  const isSame = (before?.what ?? name) === name || ownFolder === goodFolder;
  const completed = findCompletedRuns(isSame ? planned : [], kafkaVersion, {
    folder,
    results,
    kind: 'bisection',
  });
  if (before !== undefined && getFinalResults(completed).length >= atLeast) return before;

  session.say(`measuring ${name} (${place})`);
  mkdirSync(folder, { recursive: true });
  const startedAt = before?.startedAt ?? new Date().toISOString();
  const driver = await session.boot(cluster);
  const { suite } = await session.run(planned, driver, { what: name, folder, startedAt, completed, laterMs });
  session.signal.throwIfAborted();
  return suite;
}

function formatMedian({ results }: Results, measure: Measure): string {
  const values = results.flatMap(({ run }) =>
    run === undefined ? [] : (getComparableValue(run, measure) ?? []),
  );
  return values.length === 0 ? 'unknown' : formatMeasure(measure, computeMedianInterval(values).median);
}

function describeFound(
  { firstBad, steps, unclear }: Bisection,
  points: readonly Candidate[],
  measured: { experiment: string; measure: Measure; before: string; after: string },
): string {
  const { experiment, measure, before, after } = measured;
  const doubtful = unclear.map((index) => points[index]!.name).join(', ');
  return [
    `${points[firstBad]!.name} made ${experiment} worse.`,
    `${measure}: ${before} before this change, ${after} after it (medians). The search between --good and --bad took ${pluralize(steps.length, 'step')}.`,
    ...(doubtful === '' ? [] : [`Still uncertain after ${mostRuns} runs: ${doubtful}.`]),
  ].join('\n');
}

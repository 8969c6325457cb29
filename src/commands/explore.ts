/** `explore`: looks for combinations of faults that break a guarantee. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitStatus, UsageError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import { mergeSizes } from '../cluster/mode.ts';
import { createTopology } from '../cluster/topology.ts';
import { createExperiment } from '../explore/judge.ts';
import { listChoices } from '../explore/menu.ts';
import { continueSearch } from '../explore/search.ts';
import { createSearch, hasSearch, readSearch } from '../explore/search-file.ts';
import { summarizeSearch } from '../explore/summary.ts';
import { readClusterFlags } from '../request/cluster.ts';
import { chooseSeed } from '../request/values.ts';
import { readWorkloadFlags } from '../request/workload.ts';
import type { CheckedUse } from '../runner/fault-use.ts';
import { explainUnfit } from '../runner/fits.ts';
import { rejectUnusedDefaults, topicSchema } from '../runner/topic.ts';
import { createSeeker } from '../session/explore-runs.ts';
import { shortenPath } from '../session/results-folder.ts';
import { describeRequest, readRunningCluster, requireConsent } from '../session/running-cluster.ts';
import { openSession } from '../session/session.ts';
import { pluralize } from '../text/words.ts';
import type { ExploreFlags } from './definitions/experiments.ts';

/** Nothing is timed, so clusters may become old. A new one from time to time shows what depends on their age. */
const clusterForMs = 30 * 60_000;

/** @returns the exit status: failed if a guarantee was broken */
export async function explore(flags: ExploreFlags, say: Say, signal: AbortSignal): Promise<number> {
  const { for: forMs = 60 * 60_000, seed, out, yes, ...others } = flags;
  const running = flags.cluster === undefined ? undefined : await readRunningCluster(flags.cluster, flags);
  const flagged = readClusterFlags(flags, ['kraft']);
  const request = running === undefined ? flagged : describeRequest(running.cluster, flagged);
  const [mode, ...further] = request.modes;
  if (further.length > 0) throw new UsageError(`--mode ${flags.mode}: a search is of one mode`);
  if (flags.app === undefined) rejectUnusedDefaults(topicSchema.parse({}), request.settings);
  const changeWorkload = readWorkloadFlags(flags);
  const sizes = mergeSizes({}, request.sizes);
  const testOf = (use: CheckedUse) => createExperiment('x', 'x', [{ ...use, atMs: 0, forMs: 1 }]);
  const hasTls = request.settings.cluster?.security?.includes('SSL') === true;
  const choices = listChoices(running?.cluster.topology ?? createTopology(mode!, sizes), { hasTls }).filter(
    (use) => running === undefined || explainUnfit(testOf(use), running.cluster) === undefined,
  );
  if (running !== undefined) await requireConsent(choices.map(testOf), running.cluster, { yes, say });

  const described = describeOptions({ ...others, kafka: request.kafkaVersion });
  const isOld = out !== undefined && hasSearch(out);
  const search = isOld
    ? readSearch(out, described)
    : createSearch({ seed: chooseSeed(seed), kafkaVersion: request.kafkaVersion, request: described });
  await using session = await openSession({ what: 'explore', out, isResumed: isOld }, say, signal);
  const { folder } = session;
  say(
    isOld
      ? `continuing after ${pluralize(search.runs.length, 'schedule')}`
      : `to continue after an interruption, run the same command with --out ${shortenPath(folder)}`,
  );

  const driver =
    running === undefined
      ? session.share(await session.boot(request), { forMs: clusterForMs })
      : await session.attach(running.file);
  const seeker = createSeeker({
    driver,
    mode: mode!,
    request,
    sizes,
    seed: search.seed,
    session,
    changeWorkload,
    saved: () => writeFileSync(join(folder, 'summary.md'), `${summarizeSearch(search, choices)}\n`),
  });
  try {
    await continueSearch(search, { choices, forMs, folder }, seeker, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    process.stdout.write(`\n${summarizeSearch(search, choices)}\n\n`);
  }
  if (search.findings.length > 0) return exitStatus.failed;
  return signal.aborted ? exitStatus.inconclusive : exitStatus.passed;
}

/** As the first searches have stored them: numbers and modes as text. */
const describeOptions = ({ mode, ...others }: ExploreFlags): string =>
  JSON.stringify({ ...(mode && { mode: mode.join() }), ...others }, (_, value) =>
    typeof value === 'number' ? `${value}` : value,
  );

/** The outages of a night that failed no check, although a team may want them shorter. */

import { programName } from '../../base/program-name.ts';
import { formatDuration, joinWithAnd } from '../../base/text/words.ts';
import { aboutStalledDisk, hasStalledDisk } from '../../judge/diagnosis/causes/stalled-disk.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { getKafkaOutageMs } from '../../judge/numbers/kafka-outage.ts';
import { getValue } from '../../judge/numbers/measures.ts';
import { findExcusingDefault } from '../../judge/verdicts/objectives/implied-limits.ts';
import { listJudgedOutages } from '../../judge/verdicts/objectives/limits.ts';

export function describeUnlimitedOutages(runs: readonly Run[]): string[] {
  const passed = runs.filter(({ outcome }) => outcome === 'passed');
  return [...describeLongest(passed), ...describeStall(passed), ...describeDefaults(runs)];
}

const shownTimeouts = 3;

/** The longest outage that each timeout has caused. */
function describeLongest(runs: readonly Run[]): string[] {
  const outages = runs
    .filter(({ objectives }) => objectives?.isLimitedByTimeouts)
    .flatMap((run) =>
      listJudgedOutages(run).flatMap(({ measure }) => {
        const [ms, setting] = [getValue(run, measure), run.explainedOutages?.[measure]?.setting];
        return ms && setting ? { experiment: run.experiment, ms, setting } : [];
      }),
    )
    .sort((a, b) => b.ms - a.ms);
  const longest = Array.from(
    Map.groupBy(outages, ({ setting }) => setting).values(),
    ([first]) => `${formatDuration(first!.ms)} in ${first!.experiment} (${first!.setting})`,
  ).slice(0, shownTimeouts);
  if (longest.length === 0) return [];
  return [
    `The longest outages, with the timeout behind each: ${joinWithAnd(longest)}.`,
    `To shorten them, set max-outage in the project file. "${programName} recommend" then shows the timeouts that meet it.`,
  ];
}

const describeStall = (runs: readonly Run[]): string[] =>
  runs
    .filter((run) => run.objectives?.forcesOutage && hasStalledDisk(run))
    .slice(0, 1)
    .map(({ experiment }) => `See ${experiment}: ${aboutStalledDisk.reason}. ${aboutStalledDisk.remedy}`);

function describeDefaults(runs: readonly Run[]): string[] {
  const excused = runs.flatMap((run) => {
    const setting = findExcusingDefault(run);
    return setting ? `${formatDuration(getKafkaOutageMs(run))} in ${run.experiment} (${setting})` : [];
  });
  if (excused.length === 0) return [];
  return [
    `With its defaults, Kafka itself was unavailable for ${joinWithAnd(excused)}. There, your limit applies to the time after Kafka was back. To judge your own cluster too, add broker-config.`,
  ];
}

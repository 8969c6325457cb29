/** What a search found, and how much it has seen, as Markdown that also reads well on a terminal. */

import { formatCount, formatLongDuration, joinWithAnd, pluralize } from '../../base/text/words.ts';
import type { Service } from '../../features/service/run/experiment/service.ts';
import type { CheckedUse } from '../../runner/fault-use.ts';
import { createCoverage, nameFault } from './coverage.ts';
import { type Counterexample, hasResult, type Search } from './search-file.ts';

/** @param choices everything that a schedule can have */
export function summarizeSearch(
  search: Search,
  choices: readonly CheckedUse[],
  service?: Pick<Service, 'composeServices'>,
): string {
  const { runs, spentMs, seed, kafkaVersion } = search;
  const coverage = createCoverage();
  for (const { faults, situations } of runs) coverage.add(faults, situations);
  const seen = coverage.count(choices);
  const count = (what: Counterexample['repeats'][number]) =>
    runs.filter(({ judgement }) => judgement === what).length;
  const percent = ({ seen, of }: { seen: number; of: number }) =>
    `${formatCount(seen)} of ${formatCount(of)} (${Math.round((100 * seen) / of)} %)`;
  const unknown = count('unknown');
  return [
    describeFindings(search),
    ...describeSpared(service?.composeServices ?? []),
    [
      `${pluralize(runs.length, 'schedule')} in ${formatLongDuration(spentMs)} on Kafka ${kafkaVersion}, seed ${seed}` +
        `${unknown === 0 ? '' : `; ${unknown} had no result because the run was disturbed`}.`,
      `Coverage: the search tested ${percent(seen.targets)} possible pairs of targets, and ${percent(seen.faults)} possible pairs of faults. A pair is tested if its two faults overlap or follow each other. The same fault on another target counts as a different fault.`,
      `Distinct cluster states in which a fault was injected: ${formatCount(seen.situations)}.`,
    ].join('\n'),
  ].join('\n\n');
}

/** The faults of a service hit the first one of a chain. */
const describeSpared = ([first, ...others]: readonly string[]): string[] =>
  others.length === 0
    ? []
    : [
        `Not checked: crashes, pauses and failed requests of ${joinWithAnd(others)}. These faults hit only ${first}; to explore another service, name it first in --service.`,
      ];

function describeFindings(search: Search): string {
  const { runs, findings } = search;
  if (findings.length > 0) return findings.map(describeFinding).join('\n\n');
  if (runs.length === 0) return 'No schedule has run yet.';
  return hasResult(search) ? 'No check failed.' : 'Nothing was checked, because every run was disturbed.';
}

function describeFinding(
  { what, shortest, faults, repeats, cause = [] }: Counterexample,
  index: number,
): string {
  const number = index + 1;
  const broken = repeats.filter((each) => each === 'broken').length;
  const runs = pluralize(repeats.length, 'run');
  const how =
    repeats.length === 0
      ? 'not minimized yet'
      : broken === 0
        ? `not reproduced in ${runs}; the run that found the violation is in the folder found-${number}-first`
        : `reproduced in ${broken} of ${runs}; to reproduce it yourself, run found-${number}.ts`;
  const names = (shortest?.faults ?? faults).map(nameFault).join(', then ');
  return [`${number}. ${what}`, `${names}: ${how}`, ...cause.map((line) => `- ${line}`)].join('\n   ');
}

/** `list WORDS`: the best hits, each with its kind and its description. */

import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { wrapText } from '../../base/text/words.ts';
import { type Counterparts, findCounterparts, isOfNight } from '../../runner/experiment/counterparts.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { searchExperiments } from '../../runner/experiment/search.ts';
import { getTextWidth, wrapForTerminal } from '../../session/layout.ts';
import type { Entry } from './list-entries.ts';

/** They fit on one screen. */
const maxHits = 8;

/** By the name of a list: the label of its entries, which `run` does not take, and their weight. */
const kinds: Record<string, [label: string, weight: number]> = {
  suites: ['suite, for "run --suite"', 0.6],
  faults: ['fault, for "inject" and your own experiments', 0.5],
  studies: ['study, for "sweep --study"', 0.5],
  claims: ['claim from an article, which may be refuted', 0.2],
  clients: ['client library, for --client', 0.5],
  services: ['built-in service, for --built-in-service', 0.3],
  steps: ['step, for your own experiments', 0.2],
  modes: ['mode, for --mode', 0.3],
  groups: ['group of experiments, for "list"', 0.4],
  lists: ['list, for "list"', 0.4],
};

/**
 * @param others the entries that are no experiments, by the name of their list
 * @throws UsageError if nothing matches
 */
export function formatSearch(
  query: string,
  experiments: readonly Experiment[],
  others: Readonly<Record<string, readonly Entry[]>>,
): string {
  const items = Object.entries(kinds).flatMap(([list, [label, weight]]) =>
    (others[list] ?? []).map(({ name, summary }) => ({ name, summary, list, label, weight })),
  );
  const counterparts = findCounterparts(experiments);
  const hits = searchExperiments(experiments, query, items)
    .slice(0, maxHits)
    .map((hit) =>
      'list' in hit
        ? hit
        : { name: hit.name, summary: hit.shows, list: 'experiments', label: label(hit, counterparts) },
    )
    .sort((a, b) => Number(a.list === 'claims') - Number(b.list === 'claims'));
  if (hits.length === 0) {
    throw new UsageError(
      `there is no "${query}" to list; try other words, or "${programName} list experiments"`,
    );
  }
  const lines = hits.flatMap(({ name, summary, label }) => [
    ...wrapText(`${name} (${label})`, getTextWidth()),
    ...wrapText(summary, getTextWidth() - 4).map((line) => `    ${line}`),
  ]);
  const hint = `"${programName} list NAME" shows details, and "${programName} run NAME" runs an experiment.`;
  return `${lines.join('\n')}\n\n${wrapForTerminal(hint)}`;
}

function label(experiment: Experiment, counterparts: readonly Counterparts[]): string {
  const counterpart = counterparts.find(({ ofKafka }) => ofKafka === experiment)?.ofNight;
  if (counterpart !== undefined) return `experiment; a night has it as ${counterpart.name}`;
  return isOfNight(experiment) ? 'experiment, part of a night' : 'experiment';
}

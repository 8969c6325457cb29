/** Finds experiments by an operator's words. Import it only for a search, because it loads a library. */

import { findMistyped, type Searchable, search } from '../../base/text/search.ts';
import { listFaults } from '../method.ts';
import { hasService } from '../participants/index.ts';
import { findShownCounterparts, isOfNight } from './counterparts.ts';
import type { Experiment } from './experiment.ts';
import { synonyms } from './synonyms.ts';

/**
 * @param others things that are no experiments, and compete with them
 * @returns the hits, the best first. Each name occurs once, and one of two counterparts stands for both.
 */
export function searchExperiments<Other extends Searchable = never>(
  experiments: readonly Experiment[],
  query: string,
  others: readonly Other[] = [],
): (Experiment | Other)[] {
  const shown = findShownCounterparts(experiments);
  const items = [
    ...experiments.map((each) => ({ ...describe(each), hit: shown.get(each.name) ?? each })),
    ...others.map((each) => ({ ...each, hit: each })),
  ];
  const hits = search(items, query, synonyms).map(({ hit }) => hit);
  return hits.filter((hit, i) => hits.findIndex(({ name }) => name === hit.name) === i);
}

/** The names of the experiments that somebody may have meant, the most likely first. */
export function suggestExperiments(experiments: readonly Experiment[], typed: string): string[] {
  // The spelling comes first, because a search leaves out the second of two experiments with the same fault.
  const mistyped = findMistyped(experiments, typed);
  return (mistyped.length > 0 ? mistyped : searchExperiments(experiments, typed)).map(({ name }) => name);
}

function describe(experiment: Experiment): Searchable {
  const { name, shows, method } = experiment;
  const faults = listFaults(method).map(({ fault, target = '' }) => {
    const written = JSON.stringify(target);
    // Descriptions name a broker by its role.
    const node = /leaderOf|followers?Of|coordinator/.test(written) ? 'broker' : '';
    const link = /"(from|isolate)"/.test(written) ? 'network' : '';
    return `${link} ${fault} ${node}`;
  });
  const keywords = [...faults, hasService(experiment) ? 'consumer' : ''].join(' ');
  return { name, summary: shows, keywords, weight: weigh(experiment) };
}

/** Common failures rank above their variants. */
function weigh(experiment: Experiment): number {
  if (experiment.suites.includes('core')) return 1.5;
  if (isOfNight(experiment)) return 1.25;
  // These test kafka-chaos itself, or an article.
  return experiment.suites.some((suite) => suite === 'controls' || suite === 'claims') ? 0.75 : 1;
}

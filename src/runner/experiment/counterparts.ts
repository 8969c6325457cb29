/** Pairs of experiments that cause the same failure, and differ only in how they are judged. */

import { listDeclarations } from '../participants/index.ts';
import type { Experiment } from './experiment.ts';

export interface Counterparts {
  /** Of the suite `essentials`, so a team's objectives judge it. */
  ofNight: Experiment;
  /** It has fixed expectations about Kafka itself. */
  ofKafka: Experiment;
}

export function findCounterparts(experiments: readonly Experiment[]): Counterparts[] {
  const alike = Map.groupBy(experiments.filter(lastsUntilRecovery), describeFailure);
  return [...alike.values()].flatMap((group) =>
    group
      .filter((each) => !isOfNight(each))
      .flatMap((ofKafka) => {
        // The active controller is a broker in one mode, and a separate node in another.
        const hasModes = ({ modes }: Experiment): boolean => modes.includes(ofKafka.modes[0]!);
        const ofNight = group.find((each) => isOfNight(each) && hasModes(each));
        return ofNight === undefined ? [] : { ofNight, ofKafka };
      }),
  );
}

/** Overviews and searches show one experiment of each pair. @returns it, by the name of the other one */
export function findShownCounterparts(experiments: readonly Experiment[]): Map<string, Experiment> {
  return new Map(
    findCounterparts(experiments).map(({ ofNight, ofKafka }) =>
      ofKafka.suites.includes('core') ? [ofNight.name, ofKafka] : [ofKafka.name, ofNight],
    ),
  );
}

export const isOfNight = ({ suites }: Experiment): boolean => suites.includes('essentials');

/** A fault with a fixed duration is a failure of its own: a pause of 5 s is not one of 70 s. */
function lastsUntilRecovery({ method }: Experiment): boolean {
  const last = method[method.findIndex((step) => step.do === 'heal') - 1];
  return last?.do.startsWith('await-') ?? false;
}

/** Everything but how the experiment waits, probes and judges. */
function describeFailure(experiment: Experiment): string {
  const { method, sizes, topic, settings, workload } = experiment;
  const actions = method.filter((step) => !/^(wait$|await-)/.test(step.do));
  const participants = listDeclarations(experiment).flatMap(({ identity }) => identity ?? []);
  return JSON.stringify([
    actions,
    sizes,
    topic,
    settings,
    workload.acks,
    workload.applications,
    participants,
  ]);
}

import type { Explained, Miss } from '../../../judge/diagnosis/misses.ts';
import { findDamage, findWaits } from '../failure.ts';
import { isAboutOutputDelay } from './causes.ts';

const isOfOutput = ({ expectation }: Miss): boolean => isAboutOutputDelay(expectation.measure);

const isStall = ({ kind, miss }: Explained): boolean =>
  miss?.harm === 'outage' &&
  kind !== 'hidden-wait' &&
  (isOfOutput(miss) || miss.expectation.measure === 'serviceHealth.longestMs');

/** A health check whose outage has a very different length has seen something else. */
const isSameStall = (a: Miss, b: Miss): boolean =>
  [a, b].every(isOfOutput) || 2 * Math.min(a.value, b.value) >= Math.max(a.value, b.value);

const isUnexplained = ({ kind }: Explained): boolean => kind === 'unexplained-outage';

function repeatsDamage({ kind, miss }: Explained): boolean {
  const service = miss!.run.service!;
  return (
    kind === 'service-wait' &&
    findWaits(service).causes.every((each) => findDamage(service).causes.includes(each))
  );
}

/**
 * Gives all misses of one stall its best explanation, so that they become one cause. Each stays a miss,
 * because the gate follows each check. For a stuck service, the broken guarantee stands for the stall.
 * @param all those of one run
 */
export function unifyStalls(all: readonly Explained[]): Explained[] {
  const stalls = all.filter(isStall).sort((a, b) => b.miss!.value - a.miss!.value);
  // Kafka's outage does not explain a longer stall.
  const known = stalls.filter((each) => !isUnexplained(each) && !each.isOfKafka);
  const bestFirst = [...known.filter(({ miss }) => isOfOutput(miss!)), ...known, ...stalls];
  const isListedAsStuck = all.some(
    ({ miss }) => miss?.expectation.measure === 'service.violations' && miss.run.service?.state === 'stuck',
  );
  return all.flatMap((each) => {
    if (!isStall(each)) return [each];
    const best = bestFirst.find(({ miss }) => isSameStall(miss!, each.miss!))!;
    return isListedAsStuck && (isUnexplained(best) || repeatsDamage(best))
      ? []
      : [{ ...best, miss: each.miss! }];
  });
}

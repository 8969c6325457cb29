import { formatDuration, pluralize } from '../../../base/text/words.ts';
import type { AddedDiagnosis } from '../../../judge/diagnosis/causes/index.ts';
import type { Explained, Miss, Occurred, Wording } from '../../../judge/diagnosis/misses.ts';
import { isAboutWaiting } from '../causes/index.ts';
import {
  explainWaits,
  findBlamedHop,
  findDamage,
  findWaits,
  quoteErrors,
  type ServiceWaits,
  selectError,
} from '../failure.ts';
import type { MeasuredHop } from '../measure/chain.ts';
import type { MeasuredService } from '../measure/schema.ts';
import { causes, isAboutOutputDelay } from './causes.ts';
import { findLeaks, type Leak } from './leaks.ts';
import { findSlowdowns, type Slowdown } from './slowdowns.ts';

export const diagnosis: AddedDiagnosis = {
  causes,
  revise: (all) => unifyStalls(omitBlockedOutages(all)).map(refine),
  reword,
  findAcrossRuns: (results) => ({ slowdowns: findSlowdowns(results), leaks: findLeaks(results) }),
};

const hasInvalidRecord = (service: MeasuredService): boolean =>
  service.causes.some(({ kind }) => kind === 'invalid-record');

/** The outage of a service that is stuck at an invalid record has no further cause. */
function omitBlockedOutages(all: readonly Explained[]): readonly Explained[] {
  const service = all.find(({ miss }) => miss?.harm !== 'outage')?.miss?.run.service;
  if (service?.state !== 'stuck' || !hasInvalidRecord(service)) return all;
  return all.filter(({ miss }) => miss?.harm !== 'outage' || miss.party !== 'service');
}

function refine(explained: Explained): Explained {
  const { kind, miss, isOfKafka, key = [] } = explained;
  const service = miss?.run.service;
  if (!service || miss.party !== 'service') return explained;
  const { measure } = miss.expectation;
  const isOwn = !isOfKafka && kind !== 'blocking-topic';
  const blame = isAboutOutputDelay(measure) ? 'delayedBy' : kind === 'service-damage' && 'damagedBy';
  const blamed = isOwn && blame ? findBlamedHop(service, blame)?.service : undefined;
  const { composeService, composeServices } = miss.run.workload.service ?? {};
  const place = blamed && (composeServices || blamed !== composeService) && `in:${blamed}`;
  const waits = findLimitedWaits(kind, service, measure);
  return {
    ...explained,
    ...(waits && { evidence: { ...(explained.evidence as object), waits } }),
    key: [...key, ...(waits?.causes ?? []).map(({ kind }) => kind), place],
    service: blamed,
    mayDependOnPast: isOwn && !hasInvalidRecord(service),
    ...(service.state !== 'caught-up' && { isTimeout: false }),
    ...(measure === 'service.violations' && { fitsWeakAcks: fitsWeakAcks(service) }),
  };
}

/** For an experiment's own limit on the delay of the output. */
const findLimitedWaits = (
  kind: string,
  service: MeasuredService,
  measure?: string,
): ServiceWaits | undefined =>
  kind === 'unmet-expectation' && isAboutOutputDelay(measure) ? findWaits(service) : undefined;

const fitsWeakAcks = ({ lost, violations, causes }: MeasuredService): boolean =>
  lost === violations && causes.every((each) => each.kind === 'weak-acks' || isAboutWaiting(each));

function reword(
  cause: { kind: string; service?: string },
  { run, measure }: Occurred,
  wording: Wording,
): Wording {
  const service = run?.service;
  if (!service || !measure?.startsWith('service')) return wording;
  const waits = findLimitedWaits(cause.kind, service, measure);
  const errors = cause.kind === 'unexplained-outage' ? selectError(service, 'delayedBy') : [];
  const locate = cause.kind === 'service-damage' ? locateDamagedInputs : locateDelay;
  return {
    ...wording,
    evidence: [...(wording.evidence ?? []), ...quoteErrors({ errors })],
    ...(waits && explainWaits(waits)),
    places: cause.service ? locate(service) : [],
  };
}

declare module '../../../base/extension-types.ts' {
  interface AddedCauses extends Readonly<typeof causes> {}
  interface AddedFindings {
    /** They do not change the outcome. */
    slowdowns: Slowdown[];
    /** Only a limit of the team for one of their measures changes the outcome. */
    leaks: Leak[];
  }
}

const describePlace = ({ service, from = 'the input', to = 'the store' }: MeasuredHop): string =>
  `between ${from} and ${to} (${service})`;

const countInputs = (count: number): string => `${pluralize(count, 'input')} ${count === 1 ? 'was' : 'were'}`;

export const locateDamagedInputs = ({ chain, lost, expect }: MeasuredService): string[] =>
  (chain?.hops ?? []).flatMap((hop) =>
    [
      hop.missing > 0 && `${countInputs(hop.missing)} ${lost ? 'lost' : 'still waiting'}`,
      hop.duplicated > 0 && expect === 'exactly-once' && `${countInputs(hop.duplicated)} duplicated`,
    ].flatMap((fate) => (fate ? `${fate} ${describePlace(hop)}` : [])),
  );

export function locateDelay({ chain }: MeasuredService): string[] {
  const hop = chain?.hops[chain.delayedBy];
  return hop ? [`inputs waited up to ${formatDuration(hop.slowestMs)} ${describePlace(hop)}`] : [];
}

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
function unifyStalls(all: readonly Explained[]): Explained[] {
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

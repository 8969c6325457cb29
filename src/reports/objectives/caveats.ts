/** What a night's verdict does not cover, although a reader could think so. */

import { describeGap } from '../../base/gap.ts';
import { formatDuration, pluralize } from '../../base/text/words.ts';
import { hasInputCommand } from '../../features/service/endpoint.ts';
import type { Party } from '../../judge/extensions/feature.ts';
import { splitAttackName } from '../../judge/formats/attack-name.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { listBlindSpots } from '../../judge/verdicts/objectives/limits.ts';
import type { ListedGap } from '../gap-summary.ts';
import { capitalize } from '../risks.ts';

/** Damage that fails a run only if the team has set a limit for it. */
export function describeToleratedDamage({ experiment, outcome, mirror, service, objectives }: Run): string[] {
  if (outcome !== 'passed') return [];
  const damage = [
    ['mirror.lost', mirror?.lost, 'acknowledged record', 'never reached the standby cluster'],
    ['service.deadLettered', service?.deadLettered, 'valid input', 'went to the dead-letter topic'],
  ] as const;
  const lines = damage.flatMap(([measure, count, noun, fate]) => {
    const advice =
      objectives?.limits[measure] === undefined ? ` To limit that, add ${measure} to "limits".` : '';
    return count ? `In ${experiment}, ${pluralize(count, noun)} ${fate}.${advice}` : [];
  });
  const { forcesOutage, maxOutageMs = Infinity, limits = {} } = objectives ?? {};
  const resumedMs = service?.resumedMs ?? 0;
  if (!forcesOutage || resumedMs <= maxOutageMs || 'service.resumedMs' in limits) return lines;
  return [
    ...lines,
    `In ${experiment}, your service resumed ${formatDuration(resumedMs)} after Kafka. To limit that, add service.resumedMs to "limits".`,
  ];
}

export function listUnchecked(runs: readonly Run[], parties: readonly Party[]): ListedGap[] {
  const judged = new Set(runs.flatMap(({ expectations }) => expectations.map(({ measure }) => measure)));
  return [
    ...listUntestedFailures(runs, parties),
    ...runs.flatMap(listBlindSpots),
    ...Object.keys(runs[0]!.objectives!.limits)
      .filter((measure) => !judged.has(measure))
      .map((measure) => ({ subject: `your limit for ${measure}, which no run measured` })),
  ];
}

export const describeUnchecked = ({ subject, reason, step }: ListedGap): string =>
  (reason ? describeGap({ subject, reason }) : `Not checked: ${subject}.`) +
  (step ? ` ${capitalize(step)}.` : '');

export const describeMissingTopics = (runs: readonly Run[], parties: readonly Party[]): string[] =>
  parties.includes('service') && runs.some(({ setup }) => setup?.topics.some(({ others }) => others > 0))
    ? [
        'The test cluster had only one of each kind of your topics. If your service needs others, list at most 20.',
      ]
    : [];

function listUntestedFailures(runs: readonly Run[], parties: readonly Party[]): ListedGap[] {
  const hasRun = (name: string): boolean =>
    runs.some(({ experiment }) => splitAttackName(experiment).experiment === name);
  return [
    parties.length <= 1 && {
      subject: 'your clients, which can need much longer than Kafka to recover',
      step: 'add --client or --service-command',
    },
    parties.includes('clients') &&
      runs.every(({ serviceHealth, service }) => !serviceHealth && !service) && {
        subject: 'the crash of a consumer, whose partitions wait for session.timeout.ms',
        step: 'add your service, or run consumer-crashes',
      },
    runs.some(({ service }) => service?.requests && !hasInputCommand(service)) &&
      !hasRun('kafka-is-away') && {
        subject: 'whether your API loses accepted requests if Kafka is down for minutes',
        step: 'run kafka-is-away',
      },
    runs.some(
      ({ experiment, workload }) => experiment === 'all-brokers-crash' && workload.service?.command,
    ) && {
      subject: 'brokers that return with other IP addresses',
      step: 'start your service with --compose',
    },
    hasRun('store-is-away') &&
      !hasRun('store-stays-away') && {
        subject: 'whether your service skips records if its store is down for minutes',
        step: 'run store-stays-away',
      },
    runs.some(({ service }) => service?.isCapacityUnknown) && {
      subject: 'whether your service can handle the default input rate',
      reason: 'the warm-up could not measure its capacity',
      step: 'set --input-rate',
    },
    runs.every(({ load }) => !load) && { subject: 'overload and catch-up times', step: 'add --load' },
  ].filter((gap) => gap !== false);
}

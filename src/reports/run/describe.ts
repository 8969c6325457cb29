/** Parts of a run as phrases. The HTML page uses them too, so nothing here may import a module of Node's. */

import type { RunCounts } from '../../analysis/run-counts.ts';
import type { Alert } from '../../features/alerts/measure.ts';
import type { Run } from '../../results/run-json.ts';
import { formatLongDuration, pluralize } from '../../text/words.ts';
import { brokerName, type WithNodes } from './names.ts';

const actionPhrases: Record<Run['actions'][number]['what'], string> = {
  command: 'ran a command',
  'create-topics': 'created topics',
  'churn-topics': 'created and deleted topics',
  roll: 'upgraded the nodes',
  finalize: 'upgraded the features',
  migrate: 'migrated',
  replace: 'replaced a dead node',
  revert: 'rolled back',
};

/** "migrated, rolled back": what the method did besides its faults, each kind once; undefined if it did nothing else. */
export function describeActions({ actions, trials }: Pick<Run, 'actions' | 'trials'>): string | undefined {
  const phrases = [
    ...new Set(actions.map(({ what }) => actionPhrases[what])),
    ...(trials === null ? [] : [`ran ${pluralize(trials.made, 'check')}`]),
  ];
  return phrases.length === 0 ? undefined : phrases.join(', ');
}

type Trial = NonNullable<Run['trials']>['tried'][number];

/** "no.such.setting does not work: no broker and no controller has it". */
export function describeTrial({ what, works, found }: Omit<Trial, 'atMs'>): string {
  return `${what} ${works ? 'works' : 'does not work'}: ${found}`;
}

/** What the method measured besides the clients: the heap of the active controller, the work of the ZooKeeper ensemble. */
export function describeServerLoad({ heap, ensemble }: Pick<Run, 'heap' | 'ensemble'>): string[] {
  return [
    ...(heap === null ? [] : [describeHeap(heap)]),
    ...(ensemble === null ? [] : [describeEnsemble(ensemble)]),
  ];
}

function describeHeap({ node, liveBytes, grownBytes }: NonNullable<Run['heap']>): string {
  const growth = grownBytes === null ? '' : `, ${formatMegabytes(grownBytes)} more than at the start`;
  return `live heap of ${node}: ${formatMegabytes(liveBytes)}${growth}`;
}

function describeEnsemble({ first, last }: NonNullable<Run['ensemble']>): string {
  const describe = ({ writesPerSecond, processors }: typeof first) =>
    `${writesPerSecond ?? 'unknown'} writes/s with ${processors ?? 'unknown'} CPUs`;
  return `ZooKeeper ensemble: ${describe(first)} at the start, ${describe(last)} at the end`;
}

/** "52.3 MB". */
export const formatMegabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`;

/** The first lost record: where it was acknowledged, who led next, and what its offset holds now. Empty if nothing is lost. */
export function describeFirstLoss(run: Pick<Run, 'verdicts'> & WithNodes): string[] {
  const witness = run.verdicts.find(({ name }) => name === 'no-lost-writes')?.witnesses[0];
  if (witness === undefined) return [];
  const { value, partition, forensics } = witness;
  if (forensics === undefined) return [`first lost record: ${value} of partition ${partition}`];
  const { offset, acknowledgedInEpoch, nextEpoch, nextLeader, nowThere, logEndsAt, heldBy } = forensics;
  const nameBroker = (id: number) => brokerName(run, id);
  const epoch = (number: number | null) => `epoch ${number ?? 'unknown'}`;
  const place = offset === null ? 'an unknown offset' : `offset ${offset}`;
  const now = nowThere === null ? `the log ends at ${logEndsAt}` : `the offset now holds ${nowThere.value}`;
  return [
    [
      `first lost record: ${value}, acknowledged at ${place} of partition ${partition} (${epoch(acknowledgedInEpoch)})`,
      ...(nextLeader === null ? [] : [`next leader ${nameBroker(nextLeader)} (${epoch(nextEpoch)})`]),
      ...(offset === null ? [] : [now]),
      ...(heldBy === null
        ? []
        : [`replicas that have the record: ${heldBy.map(nameBroker).join(', ') || 'none'}`]),
    ].join('; '),
  ];
}

const formatAfter = ({ name, afterMs }: Alert) => `${name} after ${formatLongDuration(afterMs ?? 0)}`;

/** "fired: KafkaBrokerDown after 4 s; would fire: KafkaUnderReplicated after 5 min 2 s". */
export function describeAlerts({ alerts, faults }: Pick<Run, 'alerts' | 'faults'>): string | undefined {
  if (alerts === null) return undefined;
  const select = (state: Alert['state']) =>
    alerts.rules
      .filter((rule) => rule.state === state)
      .toSorted((a, b) => (a.afterMs ?? 0) - (b.afterMs ?? 0));
  const parts = [
    ['fired', select('fired').map(formatAfter)],
    ['would fire if the fault lasted', select('pending').map(formatAfter)],
    ['false alarm', select('false alarm').map(({ name }) => name)],
  ] as const;
  const texts = parts
    .filter(([, names]) => names.length > 0)
    .map(([what, names]) => `${what}: ${names.join(', ')}`);
  const { withoutData } = alerts;
  const hasTimes = select('fired').length + select('pending').length > 0;
  return [
    ...(texts.length === 0 ? [`none of ${pluralize(alerts.rules.length, 'alert')} fired`] : texts),
    ...(hasTimes && faults.length > 1 ? ['times are measured from fault 1'] : []),
    ...(withoutData === 0 ? [] : [`${pluralize(withoutData, 'alert')} without data`]),
  ].join('; ');
}

/** "2 inconclusive, 1 not run"; empty if all runs are conclusive. */
export function describeUnusedRuns({ inconclusive, notRun }: RunCounts): string {
  return [inconclusive > 0 ? `${inconclusive} inconclusive` : [], notRun > 0 ? `${notRun} not run` : []]
    .flat()
    .join(', ');
}

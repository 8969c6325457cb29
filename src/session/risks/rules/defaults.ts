import { describeReplication, needsAllReplicas } from '../../../model/cluster/min-isr.ts';
import type { TopicDefaults } from '../real-topics.ts';
import { formatTopics, type RealSetup, type Rule } from '../rule.ts';
import { canLoseInElection, listPreconditions } from './durability.ts';
import { selectWeakPartitions } from './replicas.ts';

/** The brokers' defaults, which every topic gets that is created without settings of its own. */
export const unsafeDefaults: Rule = {
  isAboutBrokers: true,
  find(setup) {
    const { defaults } = setup;
    if (defaults === undefined) return [];
    const { replicationFactor, minIsr, allowsUncleanElection } = defaults;
    const isFragile =
      replicationFactor !== undefined && needsAllReplicas({ replicationFactor, minIsr: minIsr ?? 1 });
    const hasLowMinIsr = minIsr === 1 && replicationFactor !== 1;
    const effects = [
      isFragile &&
        `refuses writes while one broker is down (${describeReplication({ replicationFactor, minIsr: minIsr ?? 1 })})`,
      hasLowMinIsr && 'acknowledges records that only its leader has (min.insync.replicas=1)',
      allowsUncleanElection && 'can lose records in an unclean leader election',
    ].filter((effect) => effect !== false);
    if (effects.length === 0) return [];
    return [
      {
        failure: isFragile ? 'broker' : 'several',
        ...(isFragile && { isAssumed: true }),
        // Otherwise the risk unclean-election reports the setting.
        ...(allowsUncleanElection && !setup.topics.some(canLoseInElection) && { losesRecords: true }),
        problem: `a new topic with your brokers' defaults ${effects.join(', and ')}`,
        remedy: describeRemedy(defaults, setup, isFragile || hasLowMinIsr),
      },
    ];
  },
};

function describeRemedy(defaults: TopicDefaults, setup: RealSetup, isReplicationWeak: boolean): string {
  const { replicationFactor = Infinity, minIsr = 1, allowsUncleanElection } = defaults;
  const needed = Math.max(3, minIsr + 1);
  const isTooSmall = isReplicationWeak && (setup.nodes.brokers ?? needed) < needed;
  const settings = [
    allowsUncleanElection && 'unclean.leader.election.enable=false',
    isReplicationWeak && replicationFactor < needed && `default.replication.factor=${needed}`,
  ].filter((setting) => setting !== false);
  const steps = [
    isTooSmall && `run ${needed} brokers`,
    settings.length > 0 && `set ${settings.join(' and ')}`,
    ...(defaults.minIsr === 1 ? [describePrecondition(setup), raiseMinIsr(setup)] : []),
  ];
  return steps.filter(Boolean).join(', then ');
}

/** With eligible leader replicas, a dynamic default overrides the files. Strimzi sets that itself. */
const raiseMinIsr = ({ nodes: { mode, pools, deployedBy } }: RealSetup): string =>
  `set min.insync.replicas=2${mode?.startsWith('kraft') && (deployedBy || !pools) ? ' (from Kafka 4.1 on, as a cluster-wide dynamic default)' : ''}`;

/**
 * Existing topics inherit the new minimum at once. With fewer than three replicas, they would need all of
 * them, and with too few zones, they would need each zone.
 */
function describePrecondition(setup: RealSetup): string | false {
  const { topics } = setup;
  const weak = topics.map((topic) => selectWeakPartitions({ ...topic, minIsr: 2 })).filter(needsAllReplicas);
  if (topics.every(({ isInternal }) => isInternal)) return 'make sure that each topic has 3 replicas';
  if (weak.length > 0) return `give ${formatTopics(weak)} 3 replicas`;
  const low = topics.filter(({ minIsr, isAssumed }) => minIsr === 1 && !isAssumed);
  return listPreconditions({ ...setup, topics: low }).join(' and ');
}

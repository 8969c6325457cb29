import { listKeys } from '../../../kafka/access/client-settings.ts';
import { isWeakAcks } from '../../../kafka/access/team-files.ts';
import { needsAllReplicas } from '../../../model/cluster/min-isr.ts';
import { listConcerned, listImpacts, mapRacks, namePartition } from '../impacts.ts';
import type { RealTopic } from '../real-topics.ts';
import {
  formatSome,
  formatTopics,
  getNames,
  type RealSetup,
  type Rule,
  runWithSeparateQuorum,
  type Weakness,
} from '../rule.ts';
import { countRackSizes, countReplicasForRacks, listCrowdedTopics } from './racks.ts';
import { replicasOutOfSync, selectWeakPartitions } from './replicas.ts';

/** @param writers such as "your producers use" */
export const describeWeakAcks = (writers: string, acks: string | number): Omit<Weakness, 'remedy'> => ({
  failure: 'broker',
  problem: `${writers} acks=${acks}, so a leader that fails loses the records that its followers have not fetched yet`,
});

export const weakAcks: Rule = {
  find({ producers = [] }) {
    const { acks, file } = producers.find(isWeakAcks) ?? {};
    if (acks === undefined) return [];
    return [
      {
        ...describeWeakAcks('your producers use', acks),
        remedy: `set ${file === undefined ? 'acks' : listKeys(file, 'producer', 'acks').join('.')}=all`,
        command: 'run leader-loses-cluster',
      },
    ];
  },
};

export const hasLowMinIsr = (topic: RealTopic): boolean =>
  topic.hasKnownSettings && topic.minIsr === 1 && topic.replicationFactor > 1;

export const lowMinIsr: Rule = {
  isAboutBrokers: true,
  isPerTopic: true,
  find(setup) {
    const topics = setup.topics.filter(hasLowMinIsr);
    if (topics.length === 0) return [];
    // Kafka creates that topic with a minimum of its own.
    const ofNewTopic = topics.some(
      ({ name, partitionCount }) => name === '__transaction_state' && !partitionCount,
    )
      ? ', and transaction.state.log.min.isr=2 on the brokers'
      : '';
    const first = listPreconditions({ ...setup, topics }).join(' and ');
    return [
      {
        failure: 'several',
        losesRecords: true,
        problem: `with min.insync.replicas=1, records of ${formatSome(getNames(topics))} are lost if a leader is the only in-sync replica and never returns`,
        remedy: `${first && `first ${first}; then `}set min.insync.replicas=2 for ${formatTopics(topics)}${ofNewTopic}`,
        // The experiment loses only records of the test topic.
        ...(topics.some(({ isInternal }) => !isInternal) && { command: 'run lone-leader-is-lost' }),
        topics: getNames(topics),
      },
    ];
  },
};

/** Without these changes, a higher minimum would trade the loss for an outage. */
export function listPreconditions({ topics, ...setup }: RealSetup): string[] {
  const raised = { ...setup, topics: topics.map((topic) => ({ ...topic, minIsr: 2 })) };
  const isCrowded =
    listCrowdedTopics(raised).length > 0 ||
    listImpacts(raised).some(
      ({ failure, isDueToIsr, partition }) =>
        failure === 'rack' && !isDueToIsr && partition.replicas.length > 2,
    );
  const known = [...mapRacks(setup.nodes).values()];
  const racks = known.length > 0 ? known : setup.zones?.listBrokers(3);
  const needed = racks ? countReplicasForRacks(2, countRackSizes(racks)) : 3;
  const isWeak = raised.topics.map(selectWeakPartitions).some(needsAllReplicas);
  const isSplit = needed === 4 && (isWeak || isCrowded);
  return [
    isSplit && 'give each partition 2 replicas in each rack',
    !isSplit && isWeak && 'give each partition 3 replicas',
    !isSplit && (isCrowded || (isWeak && needed > 4)) && 'spread the replicas over three racks',
    replicasOutOfSync.find(raised).length > 0 && 'bring the replicas back in sync',
  ].filter((change) => change !== false);
}

/** If writes need all replicas, even a replica outside of the ISR has every acknowledged record. */
export const canLoseInElection = (topic: RealTopic): boolean =>
  topic.allowsUncleanElection && !topic.isAssumed && !needsAllReplicas(topic);

export const uncleanElection: Rule = {
  isAboutBrokers: true,
  isPerTopic: true,
  find(setup) {
    const topics = setup.topics.filter(canLoseInElection);
    if (topics.length === 0) return [];
    const names = formatSome(getNames(topics));
    const common = {
      command: runWithSeparateQuorum('in-sync-replicas-crash', setup.nodes),
      topics: getNames(topics),
    };
    const remedy = 'set unclean.leader.election.enable=false';
    const imminent = listImpacts({ ...setup, topics })
      .filter(({ effect }) => effect === 'unclean election')
      .toArray();
    if (imminent.length === 0) {
      const problem = `an unclean leader election loses records of ${names} if one replica falls behind and the others fail`;
      return [{ failure: 'several', losesRecords: true, problem, remedy, ...common }];
    }
    const failure = imminent.some((each) => each.failure === 'broker') ? 'broker' : 'rack';
    const { partitions } = listConcerned(imminent.filter((each) => each.failure === failure));
    return [
      {
        failure,
        problem: `the ISR of ${formatSome(partitions.map(namePartition))} has shrunk to one ${failure}; if it fails, an unclean leader election loses records`,
        remedy: `bring the replicas back in sync, and ${remedy} for ${names}`,
        partitions,
        ...common,
      },
    ];
  },
};

import { UsageError } from '../../../base/errors.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import { compareVersions, explainUnsupported, getRelease, type Mode } from '../../../model/cluster/mode.ts';
import { intact, type WrittenExpectation } from '../../../runner/experiment/expectation.ts';
import {
  type Experiment,
  type ExperimentInput,
  parseExperiment,
} from '../../../runner/experiment/experiment.ts';
import { lightWorkload } from '../../../runner/experiment/workload.ts';
import type { Step, StepInput } from '../../../runner/method.ts';
import { findBusy } from '../../../runner/participants/index.ts';
import type { Edit } from '../model/edit.ts';
import { planRollingUpgrade, type RollbackPoint, rollbackPoints } from '../model/plan.ts';
import { protocolKey } from '../model/stages.ts';
import { createMethod, nameOf } from './rehearsal-method.ts';

export const upgradeParts = [...rollbackPoints, 'features'] as const;
export const zooKeeperUpgradeParts = ['brokers', 'protocol'] as const;
type UpgradePart = (typeof upgradeParts | typeof zooKeeperUpgradeParts)[number];

export interface UpgradeOptions {
  from: string;
  to: string;
  mode: Mode;
  /** Roll back to the old version when these nodes are upgraded, and then upgrade completely. */
  rollbackAfter?: RollbackPoint | undefined;
  /** The longest acceptable time without writes, in addition to the limits of the run. */
  maxOutageMs?: number | undefined;
  /** Topics to create before the upgrade, and to compare after it. */
  topics?: TopicSpec[] | undefined;
  /** A rehearsal with the same version shows the effect of new settings, or the noise of a load. */
  mayKeepVersion?: boolean;
  /** Steps to execute during a part of the final upgrade. */
  meanwhile?: Partial<Record<UpgradePart, StepInput[]>>;
}

/** @throws UsageError if Kafka does not support the upgrade */
export function upgradeExperiment(request: UpgradeOptions): Experiment {
  refuseUnsupported(request);
  return parseExperiment(rollingUpgrade(request), 'upgrade');
}

/** The same for the default export of an experiment file. */
export function rollingUpgrade(request: UpgradeOptions): ExperimentInput {
  const { from, to, mode, topics, meanwhile = {}, maxOutageMs } = request;
  const inName = (version: string) => version.replaceAll('.', '-');
  const raised = mode === 'zk' ? 'protocol version' : 'feature levels';
  const completion = getRelease(from) === getRelease(to) ? '' : `, then upgrades the ${raised}`;
  return {
    name: `upgrade-${inName(from)}-to-${inName(to)}`,
    shows: `Upgrades each node to Kafka ${to}, one at a time and under load${completion}.`,
    modes: [mode],
    kafka: from,
    suites: [],
    ...(mode === 'zk' && { settings: keepProtocol(from) }),
    workload: rehearsalWorkload,
    warmUpAtMostMs: patientWarmUpMs,
    ...(topics !== undefined && { topic: usualTopic }),
    method: [
      ...(topics === undefined ? [] : [{ do: 'seed' as const, topics }]),
      ...createMethod(planRollingUpgrade(request), { meanwhile, isCompared: topics !== undefined }),
      awaitAftermath,
    ],
    expectations: [
      ...upgradeExpectations(maxOutageMs),
      ...(topics === undefined ? [] : [unchangedInventory]),
    ],
  };
}

export const rehearsalWorkload = {
  administer: { intervalMs: 1_000 },
  newClients: { intervalMs: 1_000 },
  past: {},
};

/** With TLS and a service, a cluster is slow for longer. An outage after the warm-up costs the rehearsal. */
export const patientWarmUpMs = 60_000;

/** With the recovery, it lasts a session timeout: only then is a broker fenced that fails at the end. */
export const awaitAftermath = { do: 'wait', durationMs: 5_000 } as const;

/** With the user's own topics in the cluster, the measured one need not stand for them. */
export const usualTopic = { replicationFactor: 3, config: { 'min.insync.replicas': '2' } };

/** Otherwise, the first upgraded broker would use a protocol that the others do not know. */
export const keepProtocol = (version: string): { broker: Record<string, string> } => ({
  broker: { [protocolKey]: getRelease(version) },
});

/** Many clusters still have the protocol of an earlier version. */
export function useOwnProtocol(
  experiment: Experiment,
  written: Readonly<Record<string, string>> = {},
): Experiment {
  const { settings } = experiment;
  const protocol = written[protocolKey] ?? '';
  if (settings.broker?.[protocolKey] === undefined || !/^\d/.test(protocol)) return experiment;
  return {
    ...experiment,
    settings: { ...settings, broker: { ...settings.broker, [protocolKey]: protocol } },
  };
}

/** With two brokers, a topic can be written during a restart only if one in-sync replica is enough. */
export function fitToFewBrokers(usual: Experiment, brokers = 3): Experiment {
  if (brokers >= 3) return usual;
  const experiment = brokers === 1 ? expectOutages(usual) : usual;
  const config = { 'min.insync.replicas': '1' };
  if (experiment.topic.replicationFactor !== undefined)
    return { ...experiment, topic: { ...experiment.topic, replicationFactor: brokers, config } };
  // The test topic stands for the user's topics here, so the user's defaults override these.
  const broker = { 'default.replication.factor': `${brokers}`, ...config, ...experiment.settings.broker };
  return { ...experiment, settings: { ...experiment.settings, broker } };
}

/** Each restart of a single broker is an outage. The records and the final state are still judged. */
const expectOutages = (experiment: Experiment): Experiment => ({
  ...experiment,
  forcesOutage: true,
  expectations: experiment.expectations.filter(({ measure }) => measure !== 'topics.fragile'),
});

export const unchangedInventory = {
  name: 'topics, configurations, offsets and ACLs are unchanged',
  measure: 'inventory.differences',
  equals: 0,
} satisfies WrittenExpectation;

/** Replaces the topics with which the experiment seeds its cluster. */
export function seedTopics(experiment: Experiment, topics: TopicSpec[]): Experiment {
  const method = experiment.method.map((step) =>
    step.do === 'seed' && step.topics !== undefined ? { ...step, topics } : step,
  );
  return { ...experiment, method };
}

/** Changes the settings of the brokers when they get this version. */
export function changeBrokerSettings(
  experiment: Experiment,
  version: string,
  brokerSettings: Edit = {},
): Experiment {
  if (Object.keys(brokerSettings).length === 0) return experiment;
  const method = experiment.method.map((step) =>
    (step.do === 'roll' && step.role === 'broker' && step.kafka === version) ||
    (step.do === 'raise-protocol' && step.protocol === getRelease(version))
      ? { ...step, brokerSettings }
      : step,
  );
  const { past } = experiment.workload;
  // A shorter retention deletes them on purpose.
  const oldRecords = !Object.keys(brokerSettings).some((key) => key.startsWith('log.retention.'));
  return {
    ...experiment,
    method,
    workload: { ...experiment.workload, past: past && { ...past, oldRecords } },
  };
}

/**
 * Leaves the CPUs to the team's clients and service, as the essentials do. With the full workload beside
 * them, a small machine causes the outages that the rehearsal judges.
 */
export const useLightWorkload = (experiment: Experiment): Experiment => ({
  ...experiment,
  workload: { ...experiment.workload, ...lightWorkload },
});

/** A restarted broker runs and compiles the code of a leader only once it leads partitions again. */
const settleMs = 15_000;

/** Makes the speed under load comparable: both periods are long enough, and the same brokers lead in them. */
export function prepareComparison(experiment: Experiment): Experiment {
  const busy = findBusy(experiment);
  if (busy === undefined) return experiment;
  const { comparedMs } = busy;
  const method: Step[] = [
    // The seeded topics cost CPU time, so they must be there in both periods.
    ...experiment.method.flatMap((step): Step[] =>
      step.do === 'seed' ? [step, { do: 'wait', durationMs: settleMs + comparedMs }] : [step],
    ),
    busy.settle(experiment.healAtMostMs),
    { do: 'wait', durationMs: settleMs },
  ];
  const steadyMs = method.some((step) => step.do === 'seed') ? experiment.steadyMs : comparedMs;
  return { ...experiment, method, steadyMs, recoveryMs: comparedMs };
}

/** What every upgrade and migration has to fulfil. */
export function upgradeExpectations(
  maxOutageMs: number | undefined,
  crashes = 0,
): ExperimentInput['expectations'] {
  const ofWrites = {
    name: 'writes are unavailable only for an acceptable time',
    measure: 'produce.longestMs',
  } as const;
  return [
    ...(maxOutageMs === undefined ? [] : [{ ...ofWrites, atMost: maxOutageMs }]),
    {
      name: 'every topic can be written while one broker restarts',
      measure: 'topics.fragile',
      equals: 0,
    },
    {
      name: crashes === 0 ? 'no node crashes' : 'only the expected nodes crash',
      measure: 'processes.crashes',
      equals: crashes,
    },
    ...intact,
  ];
}

function refuseUnsupported(request: UpgradeOptions): void {
  const { from, to, mode, rollbackAfter, meanwhile = {}, mayKeepVersion } = request;
  const reason = explainUnsupported(mode, from) ?? explainUnsupported(mode, to);
  if (reason !== undefined) throw new UsageError(reason);
  if (from === to && (!mayKeepVersion || rollbackAfter !== undefined))
    throw new UsageError(
      `--from ${from} --to ${to}: the two versions are the same; specify a newer version with --to`,
    );
  if (compareVersions(from, to) > 0)
    throw new UsageError(`--from ${from} is newer than --to ${to}: Kafka does not support downgrades`);
  if (mode !== 'kraft') {
    const why =
      mode === 'zk'
        ? 'with ZooKeeper, one of the brokers is the controller'
        : 'in kraft-combined mode, every node is both a controller and a broker';
    const hint = `${why}; use "brokers" instead`;
    if (meanwhile.controllers !== undefined) throw new UsageError(`--fault-in controllers: ${hint}`);
    if (rollbackAfter === 'controllers') throw new UsageError(`--rollback-after controllers: ${hint}`);
  }
  const phases = planRollingUpgrade(request).final.map(nameOf);
  const missing = Object.keys(meanwhile).find((phase) => !phases.includes(phase));
  if (missing !== undefined)
    throw new UsageError(
      `--fault-in ${missing}: the way from Kafka ${from} to ${to} has no such phase; use ${phases.join(' or ')} instead`,
    );
}

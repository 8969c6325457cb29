import { pluralize } from '../../base/text/words.ts';
import { mechanisms } from '../../model/cluster/access.ts';
import {
  chooseKafkaVersion,
  compareVersions,
  completeVersion,
  defaultSizes,
  explainUnsupported,
  kafkaReleases,
  type StandingMode,
} from '../../model/cluster/mode.ts';
import type { DevelopmentKafka, Original } from './original.ts';

export interface Choice<Value = string | number | undefined> {
  /** Undefined if the option is not needed. */
  value: Value;
  /** Says that the value is a guess, or why it differs from the team's cluster. */
  note?: string;
}

/** By the keys of the project file. */
export type TestCluster = {
  kafka: Choice<string>;
  mode: Choice<StandingMode>;
  brokers: Choice<number>;
  controllers?: Choice<number>;
  zookeepers?: Choice<number>;
  zones: Choice;
  security: Choice;
};

const usualNodes = defaultSizes.brokers;
const mostBrokers = 5;
const unevenZones = 'brokers=aabc';

/** What counts only if the team's cluster does not tell its version or its mode. */
export interface Hints {
  development?: DevelopmentKafka | undefined;
  /** @returns why the team's clients cannot use such a cluster; undefined if they can */
  explainConflict?(mode: StandingMode, version: string): string | undefined;
}

/** Chooses a test cluster that runs on two CPU cores, and still has the weaknesses of the team's cluster. */
export function chooseTestCluster(original: Original, hints: Hints = {}): TestCluster {
  if (original.otherService !== undefined) return chooseStandIn(original);
  const mode = chooseMode(original, hints);
  // Each further combined node would also be a voter.
  const brokers =
    mode.value === 'kraft-combined'
      ? usualNodes
      : Math.max(usualNodes, Math.min(original.mostReplicas ?? 1, mostBrokers));
  const zones = chooseZones(original, brokers);
  return {
    kafka:
      original.version === undefined
        ? guessVersion(original, mode.value, hints)
        : chooseVersion(original.version, mode.value),
    mode,
    brokers: chooseCount(original.brokers, 'broker', zones.value === unevenZones ? 4 : brokers),
    ...(mode.value === 'kraft' && { controllers: chooseCount(original.voters, 'controller') }),
    ...(mode.value === 'zk' && { zookeepers: chooseCount(original.voters, 'ZooKeeper server') }),
    zones,
    security: chooseSecurity(original.security),
  };
}

function chooseStandIn({ otherService, security }: Original): TestCluster {
  const note = `Your cluster is ${otherService}, which kafka-chaos cannot boot. Apache Kafka stands in for it, so runs test your clients and your service, but not the outages of your cluster.`;
  return {
    kafka: { value: chooseKafkaVersion(['kraft']), note },
    mode: { value: 'kraft' },
    brokers: { value: usualNodes },
    zones: { value: undefined },
    security: chooseSecurity(security),
  };
}

function chooseMode(original: Original, hints: Hints): Choice<StandingMode> {
  const { mode, brokers = usualNodes, voters = brokers } = original;
  if (mode === undefined) return guessMode(original, hints);
  if (mode !== 'kraft-combined' || Math.min(voters, usualNodes) === Math.min(brokers, usualNodes))
    return { value: mode };
  return {
    value: 'kraft',
    note: `Your setup needs ${pluralize(brokers, 'broker')}, but your quorum has ${pluralize(voters, 'controller')}, so the test cluster separates the roles.`,
  };
}

const fromDevelopment = (subject: string, { file }: DevelopmentKafka): string =>
  `${subject} comes from your development file ${file}. Correct it if production differs.`;

const isRemoved = (mode: StandingMode, version: string): boolean =>
  mode === 'zk' && compareVersions(version, '4.0') >= 0;

function guessMode({ version, likelyMode }: Original, { development }: Hints): Choice<StandingMode> {
  const guess = (value: StandingMode) => ({ value, note: `The mode is unknown, so ${value} is a guess.` });
  const isPossible = (mode: StandingMode): boolean => version === undefined || !isRemoved(mode, version);
  if (likelyMode !== undefined && isPossible(likelyMode)) return guess(likelyMode);
  if (development?.mode === undefined || !isPossible(development.mode)) return guess('kraft');
  return { value: development.mode, note: fromDevelopment(`The mode ${development.mode}`, development) };
}

function guessVersion({ likelyVersion }: Original, mode: StandingMode, hints: Hints): Choice<string> {
  const { development, explainConflict } = hints;
  const newest = chooseKafkaVersion([mode]);
  const ofDevelopment = likelyVersion === undefined ? development?.version : undefined;
  const value = findBootableVersion(likelyVersion ?? ofDevelopment ?? newest, mode);
  const conflict = explainConflict?.(mode, value);
  if (conflict !== undefined && explainConflict?.(mode, newest) === undefined)
    return { value: newest, note: `The Kafka version is unknown, so ${newest} is a guess: ${conflict}.` };
  if (ofDevelopment === undefined || isRemoved(mode, ofDevelopment))
    return { value, note: `The Kafka version is unknown, so ${value} is a guess.` };
  const note = fromDevelopment(`Kafka ${ofDevelopment}`, development!);
  if (value === completeVersion(ofDevelopment)) return { value, note };
  return { value, note: `${note} The oldest version that kafka-chaos can boot is ${value}.` };
}

function findBootableVersion(version: string, mode: StandingMode): string {
  const wanted = completeVersion(version);
  if (explainUnsupported(mode, wanted) === undefined) return wanted;
  const oldest = kafkaReleases[0]!;
  return compareVersions(wanted, oldest) < 0 ? oldest : chooseKafkaVersion([mode]);
}

function chooseVersion(version: string, mode: StandingMode): Choice<string> {
  const value = findBootableVersion(version, mode);
  if (value === version) return { value };
  if (value !== completeVersion(version))
    return { value, note: `kafka-chaos cannot boot Kafka ${version}, so the test cluster runs ${value}.` };
  // These two releases offer the same requests.
  const release = version === '3.3' ? '3.3 or 3.4' : version;
  return { value, note: `Your brokers look like Kafka ${release}; the exact version ${value} is a guess.` };
}

function chooseCount(count: number | undefined, noun: string, most = usualNodes): Choice<number> {
  if (!count) return { value: most, note: `The number of ${noun}s is unknown, so ${most} is a guess.` };
  if (count <= most) return { value: count };
  return {
    value: most,
    note: `You have ${pluralize(count, noun)}; the test cluster has ${most}, so that it runs on two CPU cores.`,
  };
}

function chooseZones({ racks = [], brokers = usualNodes }: Original, most: number): Choice {
  if (racks === 'unknown') {
    const value = Math.min(brokers, usualNodes);
    if (value < 2) return { value: undefined };
    return { value, note: `The number of racks is unknown, so ${value} zones are a guess.` };
  }
  if (racks.every((rack) => rack === null)) return { value: undefined };
  const sizes = Array.from(Map.groupBy(racks, (rack) => rack).values(), ({ length }) => length);
  if (sizes.length === 1)
    return {
      value: undefined,
      note: 'Your nodes are in a single rack, so the loss of a zone is not tested.',
    };
  if (sizes.length === 2)
    return {
      value: 2,
      note: `Your brokers are in two racks. The quorum is assumed to be there too, unless a managed service runs it. If it has a third site, set "zones" to brokers=aabb,controllers=abc (or zookeepers=abc), and "brokers" to 4.`,
    };
  // With three brokers, either the large zone or the third zone would be missing.
  if (Math.max(...sizes) * 2 >= racks.length)
    return {
      value: unevenZones,
      note: 'One of your racks has at least half of the nodes, so zone a has two of four brokers.',
    };
  return chooseCount(sizes.length, 'rack', most);
}

function chooseSecurity(security: string): Choice {
  const [protocol = '', mechanism] = security.split(':');
  if (protocol === 'PLAINTEXT') return { value: undefined };
  if (protocol === 'SSL' || mechanisms.some((each) => each === mechanism)) return { value: security };
  return {
    value: `${protocol}:PLAIN`,
    note: `The test cluster does not support ${mechanism ?? 'your SASL mechanism'}, so it uses PLAIN.`,
  };
}

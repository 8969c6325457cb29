import { wrapParagraph } from '../base/text/words.ts';
import { listDifferences } from '../kafka/setup/describe-setup.ts';
import { copyInternalReplicas, fitSetup, keepMinIsr, listLeftOut } from '../kafka/setup/fit-setup.ts';
import type { SetupFiles } from '../kafka/setup/read-setup.ts';
import { findRealNodes } from '../kafka/setup/real-nodes.ts';
import { chooseKafkaVersion, type Mode } from '../model/cluster/mode.ts';
import { formatSettings } from '../model/cluster/settings.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { listVersions } from '../runner/method.ts';
import { readKafkaSettings, type Surroundings } from './ask-engine.ts';
import { readClusterFlags } from './options/cluster.ts';
import type { ClusterFlags } from './options/shared-options.ts';
import type { Project } from './project/project.ts';
import { chooseModes } from './team-cluster.ts';
import type { TeamSetup } from './team-setup.ts';

interface SetupSurroundings extends Surroundings {
  /** The command names the differences in its answer, so they need not be said now. */
  reportsDifferences?: boolean;
}

interface VersionNeeds {
  /** Further modes that the default version must have. */
  otherModes?: readonly Mode[];
  /** They decide the version if all of them name the same one, and the team names none. */
  experiments?: readonly Experiment[];
}

/** @param defaultModes for a team whose files and options do not tell its mode */
export async function chooseTestCluster(
  flags: ClusterFlags & Pick<Surroundings, 'dryRun'>,
  { files, cluster: ofTeam }: Pick<TeamSetup, 'files' | 'cluster'>,
  defaultModes: readonly Mode[],
  { otherModes = [], experiments = [], ...surroundings }: SetupSurroundings & VersionNeeds,
): Promise<WantedCluster> {
  const [own, ...others] = new Set(experiments.map(({ kafka }) => kafka));
  const cluster = readClusterFlags(
    { ...flags, kafka: ofTeam.kafkaVersion ?? (others.length === 0 ? own : undefined) },
    chooseModes(ofTeam, defaultModes),
  );
  // An upgrade cannot begin with the newest version, so it begins with the last one that has ZooKeeper.
  const isUpgrade = experiments.some(({ method }) => listVersions(method).length > 0);
  const needed: readonly Mode[] = isUpgrade ? ['zk'] : otherModes;
  if (cluster.isVersionOpen && needed.length > 0)
    cluster.kafkaVersion = chooseKafkaVersion([...cluster.modes, ...needed], cluster.image);
  return await addSetup(cluster, files, { ...surroundings, dryRun: flags.dryRun });
}

/**
 * Says where the test cluster differs from the files.
 * @throws UsageError for a value that the Kafka version refuses
 */
export async function addSetup(
  requested: WantedCluster,
  files: SetupFiles,
  surroundings: SetupSurroundings,
): Promise<WantedCluster> {
  const wanted = spreadManagedQuorum(requested, files);
  if ((files.brokerConfig ?? files.topics) === undefined) return wanted;
  const cluster = addSecurity(wanted, files);
  const { say, reportsDifferences } = surroundings;
  const nodes = await readKafkaSettings(cluster, 'nodes', surroundings);
  const topics = files.topics?.length ? await readKafkaSettings(cluster, 'topics', surroundings) : new Map();
  const known = nodes && topics && { kafkaVersion: cluster.kafkaVersion, nodes, topics };
  const internal = copyInternalReplicas(files, cluster.sizes.brokers);
  const fitted = fitSetup(files, known, cluster, internal);
  const differences = [...listDifferences(files, cluster), ...listLeftOut(fitted)];
  for (const { subject, reason } of reportsDifferences ? [] : differences)
    say(wrapParagraph(`not checked: ${subject}, because ${reason}`));
  const settings = { ...fitted.brokerConfig.kept, ...internal };
  const brokerSettings = files.brokerConfig || Object.keys(settings).length > 0 ? settings : undefined;
  const { logDirectories } = findRealNodes(files);
  return {
    ...cluster,
    setup: { brokerSettings, topics: keepMinIsr(fitted, files), logDirectories, differences },
  };
}

/** The risks and the advice assume that the quorum of a managed service survives the loss of any zone. */
const spreadManagedQuorum = (cluster: WantedCluster, { provider }: SetupFiles): WantedCluster =>
  provider !== undefined && cluster.sizes.zones === 2
    ? { ...cluster, sizes: { ...cluster.sizes, zones: { brokers: 'ab' } } }
    : cluster;

/** `--security` overrides the listeners of the file. */
export function addSecurity(cluster: WantedCluster, { brokerConfig }: SetupFiles): WantedCluster {
  const { settings } = cluster;
  const security = brokerConfig?.security;
  if (security === undefined) return cluster;
  return { ...cluster, settings: { ...settings, cluster: { security, ...settings.cluster } } };
}

/** The team's own settings and security are the same in all runs, and would only make their names long. */
export function listNamingSettings(
  { settings, setup }: WantedCluster,
  project: Project | undefined,
): string[] {
  const isOfTeam = (setting: string): boolean =>
    project?.set.includes(setting) ||
    ((project ?? setup) !== undefined && setting.startsWith('cluster:security='));
  return formatSettings(settings).filter((setting) => !isOfTeam(setting));
}

import { basename } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { allSettledOrThrow } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import type { DockerDriver } from '../../drivers/docker/driver.ts';
import { readDocumentedSettings, readJavaOutput } from '../../drivers/docker/image-facts.ts';
import {
  findKafkaImage,
  findPresentImage,
  type KafkaImage,
} from '../../drivers/docker/images/kafka-image.ts';
import type { Assessment } from '../../judge/formats/risks.ts';
import type { TopicSpec } from '../../kafka/requests/topics.ts';
import type { TestCluster } from '../../kafka/setup/broker-config.ts';
import {
  type BrokerConfig,
  findNewDefaults,
  hasBrokerSettings,
  listControllerSettings,
  selectUsed,
} from '../../kafka/setup/broker-config.ts';
import {
  copyInternalReplicas,
  type FittedSetup,
  fitSetup,
  type KnownSettings,
  listLeftOut,
  spreadOverRoles,
} from '../../kafka/setup/fit-setup.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { findRealNodes } from '../../kafka/setup/real-nodes.ts';
import { addHiddenSettings, findManager, findRealState } from '../../kafka/setup/real-state.ts';
import { compareVersions, getRelease } from '../../model/cluster/mode.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { findEngine } from '../../session/ask-engine.ts';
import type { Acceptance } from '../../session/project/project.ts';
import type { ConfigurationSummary, Preflight, UpgradeRequest } from './model/upgrade-json.ts';
import { describeOwnBehaviour } from './own-behaviour.ts';
import type { Release } from './preflight/ask-kafka.ts';
import { type ClientWithLogin, checkClientVersions } from './preflight/client-versions.ts';
import { settleConditions } from './preflight/conditions.ts';
import { applyFindings, writeDiff } from './preflight/edits.ts';
import type { Inspection, SetupProblem, Upgrade } from './preflight/finding.ts';
import { inspectFiles, inspectSetup } from './preflight/inspect-setup.ts';
import { omitKeys } from './preflight/parser-input.ts';
import { checkRisks } from './preflight/risks.ts';
import { listUnchecked } from './preflight/unchecked.ts';
import { listUnknownState } from './preflight/unknown-state.ts';
import { describeForRunbook, listReplacedBySet } from './runbook-input.ts';
import { compareTraits } from './traits.ts';

const offsetReplicas = 'offsets.topic.replication.factor';

interface UserConfiguration extends SetupFiles {
  /** What the brokers get together with the new version. */
  settingsAfter?: Record<string, string> | undefined;
  /** The test cluster, with the settings of `--set` and the copied traits. */
  cluster?: TestCluster | undefined;
  assessment?: Assessment | undefined;
  clients?: readonly ClientWithLogin[];
  /** The entry `accept.upgrade` of the project file. */
  acceptance?: Acceptance | undefined;
}

/** The user's files with the changes of the diff, and what the test cluster takes from them. */
interface ChangedFiles {
  files: SetupFiles;
  fitted: BrokerConfig;
}

interface CheckedConfiguration extends ChangedFiles {
  settings: Settings;
  topics: TopicSpec[];
  configuration: ConfigurationSummary;
}

/** Starts the test cluster with the user's metadata version if that is older, unless `--set` has one. */
export function addMetadataVersion(cluster: WantedCluster, files: SetupFiles): WantedCluster {
  const { settings, kafkaVersion, modes } = cluster;
  const { metadataVersion } = findRealState(files);
  if (metadataVersion === undefined || modes.some((mode) => mode.startsWith('zk'))) return cluster;
  // Kafka cannot format a disk with an older one.
  if (compareVersions(metadataVersion, '3.3') < 0) return cluster;
  if (compareVersions(getRelease(metadataVersion), getRelease(kafkaVersion)) >= 0) return cluster;
  return { ...cluster, settings: { ...settings, cluster: { metadataVersion, ...settings.cluster } } };
}

const describeUpgrade = (request: UpgradeRequest, cluster: TestCluster | undefined): Upgrade => ({
  ...request,
  oldMetadataVersion: cluster?.settings.cluster?.metadataVersion,
});

/**
 * For a dry run: the findings of the rehearsal, or those that need no image if one is not on this machine.
 */
export async function previewConfiguration(
  request: UpgradeRequest,
  user: UserConfiguration,
  given: { image?: string | undefined; toImage?: string | undefined },
): Promise<ChangedFiles & { preflight: Preflight | undefined }> {
  const images = await findPresentImages(request, given);
  if (images) {
    const { files, fitted, configuration } = await checkConfiguration(request, user, images, () => {});
    return { files, fitted, preflight: configuration.preflight };
  }
  const subject = `whether Kafka ${request.to} accepts your settings, classes and plug-ins`;
  const reason = 'the Kafka images are not on this machine yet';
  const { cluster, ...original } = user;
  const findings = inspectFiles(original, describeUpgrade(request, cluster));
  const notChecked = [
    ...((original.brokerConfig ?? original.topics) === undefined ? [] : [{ subject, reason }]),
    ...compareTraits(cluster?.settings ?? {}, original, request).notChecked,
    ...listUnknownState(original, request),
  ];
  const { files, fitted } = fitChangedFiles(user, findings);
  return {
    files,
    fitted: fitted.brokerConfig,
    preflight: summarize(original, request, { findings, notChecked }, cluster?.sizes.brokers),
  };
}

type Images = Pick<DockerDriver, 'docker' | 'image'> & { newImage: KafkaImage };

async function findPresentImages(
  { from, via, to }: UpgradeRequest,
  given: { image?: string | undefined; toImage?: string | undefined },
): Promise<Images | undefined> {
  const docker = await findEngine();
  if (docker === undefined) return undefined;
  const find = (version: string, versionOption: string, image?: string): Promise<KafkaImage | undefined> =>
    findPresentImage(docker, { version, versionOption, image, say() {} });
  const image = await find(from, '--from', given.image);
  const newImage = to === from ? image : await find(to, '--to', given.toImage);
  const hasBridge = via === undefined || via === to || (await find(via, '--to')) !== undefined;
  return image && newImage && hasBridge ? { docker, image, newImage } : undefined;
}

/**
 * Finds the image of the new version. If the user names it, the driver's clusters use it too.
 * @throws UsageError if that image has another version
 */
export async function provideNewImage(
  { from, to }: UpgradeRequest,
  { to: target, toImage: given }: { to?: string | undefined; toImage?: string | undefined },
  driver: DockerDriver,
  say: Say,
): Promise<KafkaImage> {
  if (to === from) return driver.image;
  const versionOption = target === 'kraft' ? '--then' : '--to';
  const image = await findKafkaImage(driver.docker, { version: to, image: given, versionOption, say });
  if (given !== undefined) driver.addImage(image);
  return image;
}

/**
 * @returns the settings and topics of the test cluster, which already have the changes of the diff
 * @throws UsageError for values that even the old version refuses
 */
export async function checkConfiguration(
  request: UpgradeRequest,
  user: UserConfiguration,
  { docker, image, newImage }: Images,
  say: Say,
): Promise<CheckedConfiguration> {
  const { cluster, settingsAfter = {}, ...original } = user;
  const { from, via, to, mode } = request;
  const openRelease = async (of: KafkaImage, kafkaVersion: string): Promise<Release> => ({
    kafkaVersion,
    nodes: await readDocumentedSettings(docker, of, 'nodes'),
    topics: original.topics?.length ? await readDocumentedSettings(docker, of, 'topics') : new Map(),
    runJava: (args, file) => readJavaOutput(docker, of, args, file),
  });
  const [before, after] = await allSettledOrThrow([openRelease(image, from), openRelease(newImage, to)]);
  const unknown = Object.keys(settingsAfter).find((key) => !after.nodes.has(key));
  // A broker would ignore it, and the rehearsal would seem to have tested it.
  if (unknown !== undefined) throw new UsageError(`--set-after: Kafka ${to} has no setting "${unknown}"`);
  // Throws if the files cannot be those of a cluster with the old version.
  fitSetup(original, before, { ...cluster });

  const openBridge = async (version: string): Promise<Release> =>
    version === to ? after : openRelease(await findKafkaImage(docker, { version, say }), version);
  const releases = { before, after, ...(via && { bridge: await openBridge(via) }) };
  const upgrade = describeUpgrade(request, cluster);
  const { findings, notChecked } = await inspectSetup(original, upgrade, releases, settingsAfter);
  const { files, fitted, internal } = fitChangedFiles(user, findings, before);
  const { brokerConfig, topics = [] } = files;
  const written = brokerConfig?.settings ?? {};
  for (const { subject, reason } of listLeftOut(fitted)) say(`ignoring ${subject}, because ${reason}`);
  const { kept, security, ...others } = fitted.brokerConfig;
  const leftOut = { ofBrokers: others.leftOut, ofTopics: fitted.leftOutOfTopics };
  const traits = compareTraits(cluster?.settings ?? {}, original, request);
  notChecked.push(
    ...traits.notChecked,
    ...listUnchecked(files, { before, after }, leftOut),
    ...listReplacedBySet(original, cluster?.settings),
    ...listUnknownState(original, request),
  );

  const hasPreflight =
    (brokerConfig ?? original.assessment) !== undefined ||
    topics.length > 0 ||
    findings.length > 0 ||
    original.clients?.some(({ version }) => version);
  return {
    files,
    fitted: fitted.brokerConfig,
    settings: spreadOverRoles({ ...kept, ...internal }, mode),
    topics: fitted.topics,
    configuration: {
      file: brokerConfig === undefined ? null : basename(brokerConfig.path),
      kept: Object.keys(selectUsed(written, fitted.brokerConfig)).length,
      ...others,
      behaviour: describeOwnBehaviour(
        // A cluster-wide dynamic value keeps its effect.
        omitKeys(findRealState(original).settings, (key) => brokerConfig?.dynamic?.[key] === 'cluster'),
        upgrade,
        (key) => before.nodes.has(key) && !after.nodes.has(key),
      ),
      ...(traits.copied.length > 0 && { copied: traits.copied }),
      // `--security` can override it.
      ...(security !== undefined && security === cluster?.settings.cluster?.security && { security }),
      ...(topics.length > 0 && { topics: { count: topics.length, leftOut: fitted.leftOutOfTopics } }),
      newDefaults: findNewDefaults(written, before.nodes, after.nodes),
      ...describeForRunbook({ ...original, givenSettings: cluster?.settings, settingsAfter }),
      ...(brokerConfig !== undefined && {
        controllerSettings: listControllerSettings(addHiddenSettings(files)),
      }),
      ...(hasPreflight && {
        preflight: summarize(original, request, { findings, notChecked }, cluster?.sizes.brokers),
      }),
    },
  };
}

/**
 * Makes the changes of the diff, and fits the result to the test cluster.
 * @returns also the broker settings that give the internal topics the replicas of the user's
 */
function fitChangedFiles(
  { cluster, ...original }: UserConfiguration,
  findings: readonly SetupProblem[],
  known?: KnownSettings,
): { files: SetupFiles; fitted: FittedSetup; internal: Record<string, string> } {
  const files = applyFindings(original, findings);
  // The diff can remove the only setting of a file.
  const hasSettings = hasBrokerSettings(files.brokerConfig?.settings ?? {}, known?.nodes);
  const fitFiles = (ofTopics?: Record<string, string>): FittedSetup =>
    fitSetup(hasSettings ? files : { topics: files.topics }, known, { ...cluster }, ofTopics);
  const internal = copyInternalReplicas(files, cluster?.sizes.brokers);
  // The user's offsets topic then has a lower minimum of its own, which no broker setting can copy.
  if (Number(internal[offsetReplicas]) <= Number(fitFiles().brokerConfig.kept['min.insync.replicas']))
    delete internal[offsetReplicas];
  return { files, fitted: fitFiles(internal), internal };
}

function summarize(
  files: UserConfiguration,
  request: UpgradeRequest,
  { findings, notChecked }: Inspection,
  testBrokers: number | undefined,
): Preflight {
  const ofRisks = checkRisks(files.assessment, (findRealNodes(files).brokers ?? testBrokers) === 1);
  const ofClients = checkClientVersions(files.clients ?? [], request);
  const team = { managedBy: findManager(files), acceptance: files.acceptance };
  return {
    findings: settleConditions([...ofClients.findings, ...ofRisks.findings, ...findings], request, team),
    diff: writeDiff(files, findings),
    notChecked: [...ofClients.notChecked, ...notChecked, ...ofRisks.notChecked],
  };
}

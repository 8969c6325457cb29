/**
 * Checks the user's broker configuration and topics against an upgrade, and fits them to the test cluster.
 */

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
import type { ConfigurationSummary, Preflight, UpgradeRequest } from '../../judge/formats/upgrade-json.ts';
import type { TopicSpec } from '../../kafka/requests/topics.ts';
import {
  findNewDefaults,
  hasBrokerSettings,
  listControllerSettings,
} from '../../kafka/setup/broker-config.ts';
import { copyInternalReplicas, fitSetup, listLeftOut, spreadOverRoles } from '../../kafka/setup/fit-setup.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { findRealState } from '../../kafka/setup/real-state.ts';
import { compareVersions, getRelease } from '../../model/cluster/mode.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { findEngine } from '../session/ask-engine.ts';
import { describeOwnBehaviour } from './own-behaviour.ts';
import type { Release } from './preflight/ask-kafka.ts';
import { applyFindings, writeDiff } from './preflight/edits.ts';
import type { Inspection } from './preflight/finding.ts';
import { inspectFiles, inspectSetup } from './preflight/inspect-setup.ts';
import { checkRisks } from './preflight/risks.ts';
import { listUnchecked } from './preflight/unchecked.ts';
import { listUnknownState } from './preflight/unknown-state.ts';
import { describeForRunbook, maskFinding } from './runbook-input.ts';

const offsetReplicas = 'offsets.topic.replication.factor';

interface UserConfiguration extends SetupFiles {
  /** What the brokers get together with the new version. */
  settingsAfter?: Record<string, string> | undefined;
  /** Those of `--set`. */
  givenSettings?: Settings | undefined;
  /** How many brokers the test cluster has. */
  brokers?: number | undefined;
  assessment?: Assessment | undefined;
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

/**
 * For a dry run: the findings of the rehearsal, or those that need no image if one is not on this machine.
 */
export async function previewConfiguration(
  request: UpgradeRequest,
  files: UserConfiguration,
  given: { image?: string | undefined; toImage?: string | undefined },
): Promise<Preflight | undefined> {
  const images = await findPresentImages(request, given);
  if (images) return (await checkConfiguration(request, files, images, () => {})).configuration.preflight;
  const subject = `whether Kafka ${request.to} accepts your settings, classes and plug-ins`;
  const reason = 'the Kafka images are not on this machine yet';
  const hasFiles = (files.brokerConfig ?? files.topics) !== undefined;
  return summarize(files, {
    findings: inspectFiles(files, request),
    notChecked: hasFiles ? [{ subject, reason }, ...listUnknownState(files, request)] : [],
  });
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
  { brokers, settingsAfter = {}, ...original }: UserConfiguration,
  { docker, image, newImage }: Images,
  say: Say,
): Promise<{ settings: Settings; topics: TopicSpec[]; configuration: ConfigurationSummary }> {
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
  fitSetup(original, before, brokers);

  const openBridge = async (version: string): Promise<Release> =>
    version === to ? after : openRelease(await findKafkaImage(docker, { version, say }), version);
  const releases = { before, after, ...(via && { bridge: await openBridge(via) }) };
  const { findings, notChecked } = await inspectSetup(original, request, releases, settingsAfter);
  const files = applyFindings(original, findings);
  const { brokerConfig, topics = [] } = files;
  const written = brokerConfig?.settings ?? {};
  // The diff can remove the only setting of a file.
  const fitted = fitSetup(hasBrokerSettings(written, before.nodes) ? files : { topics }, before, brokers);
  for (const { subject, reason } of listLeftOut(fitted)) say(`ignoring ${subject}, because ${reason}`);
  const { kept, security, ...others } = fitted.brokerConfig;
  const leftOut = { ofBrokers: others.leftOut, ofTopics: fitted.leftOutOfTopics };
  notChecked.push(
    ...listUnchecked(files, { before, after }, leftOut),
    ...listUnknownState(original, request),
  );

  const internal = copyInternalReplicas(files, brokers);
  // The user's offsets topic then has a lower minimum of its own, which no broker setting can copy.
  if (Number(internal[offsetReplicas]) <= Number(kept['min.insync.replicas']))
    delete internal[offsetReplicas];
  const hasPreflight =
    (brokerConfig ?? original.assessment) !== undefined || topics.length > 0 || findings.length > 0;
  return {
    settings: {
      ...(security !== undefined && { cluster: { security } }),
      ...spreadOverRoles({ ...kept, ...internal }, mode),
    },
    topics: fitted.topics,
    configuration: {
      file: brokerConfig === undefined ? null : basename(brokerConfig.path),
      kept: Object.keys(kept).length,
      ...others,
      behaviour: describeOwnBehaviour(
        findRealState(original).settings,
        request,
        (key) => before.nodes.has(key) && !after.nodes.has(key),
      ),
      ...(security !== undefined && { security }),
      ...(topics.length > 0 && { topics: { count: topics.length, leftOut: fitted.leftOutOfTopics } }),
      newDefaults: findNewDefaults(written, before.nodes, after.nodes),
      ...describeForRunbook({ ...original, settingsAfter }),
      ...(brokerConfig !== undefined && { controllerSettings: listControllerSettings(written) }),
      ...(hasPreflight && { preflight: summarize(original, { findings, notChecked }) }),
    },
  };
}

function summarize(files: UserConfiguration, { findings, notChecked }: Inspection): Preflight {
  const ofRisks = checkRisks(files.assessment);
  return {
    findings: [...ofRisks.findings, ...findings].map(maskFinding),
    diff: writeDiff(files, findings),
    notChecked: [...notChecked, ...ofRisks.notChecked],
  };
}

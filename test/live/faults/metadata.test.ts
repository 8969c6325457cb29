/**
 * The effects of lost metadata logs, and of formatting all storage again. That test is the last, because the
 * topic is lost. each-fault.test.ts has both faults with Kafka 3.
 */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { loseMetadata } from '../../../src/faults/lose-metadata.ts';
import { reformat } from '../../../src/faults/reformat.ts';
import {
  getMetadataEndOffset,
  metadataFolder,
  readMetadataLog,
} from '../../../src/model/cluster/log-files.ts';
import { findNodes } from '../../../src/model/cluster/topology.ts';
import { waitForHealth } from '../../../src/runner/conditions.ts';
import { eventually, heal, type LiveScene, liveScene } from '../scene.ts';

let scene: LiveScene;
beforeAll(async () => {
  scene = await liveScene('kraft', { kafka: '4.3.1' });
});
afterAll(() => scene?.remove());

const controllers = () => findNodes(scene.cluster.topology, 'controller');
const makeTopic = (name: string) =>
  scene.admin.createTopic({ name, partitions: 1, replicationFactor: 1, config: {} });
const isThere = async (name: string) => (await scene.admin.topicState(name)).partitions.length > 0;

it('two of three controllers lose the log and the quorum, until the third one lends its own', async () => {
  await makeTopic('before-the-loss');
  // A commit needs only two controllers, and the brokers learn of it a moment later.
  await eventually('the topic has reached the brokers and the third controller', async () => {
    const log = await readMetadataLog(scene.cluster, controllers()[2]!);
    return (
      log.some(({ content }) => content.includes('before-the-loss')) && (await isThere('before-the-loss'))
    );
  });
  const lost = controllers().slice(0, 2);
  const fault = await loseMetadata.inject(scene, lost, loseMetadata.parameters.parse({}));
  for (const node of lost) {
    expect((await scene.cluster.processes.state(node)).running).toBe(false);
    const entries = await scene.cluster.files.readFolder(node, metadataFolder);
    expect(entries.map(({ header }) => header.type)).toEqual(['directory']);
  }
  const evidence = await heal(scene, fault);
  expect(evidence).toMatchObject({ [`${lost[0]!.name} log from`]: 'controller-3' });
  await makeTopic('after-the-copy');
  expect(await isThere('before-the-loss')).toBe(true);
  await eventually('the restored ones get what is new', async () => {
    const ends = await Promise.all(
      controllers().map(async (node) => getMetadataEndOffset(await readMetadataLog(scene.cluster, node))),
    );
    return Math.min(...ends) > Number(evidence[`${lost[0]!.name} log ends at`]);
  });
});

it('one controller gets its log from its own backup, and the rest from the others', async () => {
  const [node] = controllers();
  const parameters = loseMetadata.parameters.parse({ healedBy: 'backup', backupAgeMs: 3_000 });
  const fault = await loseMetadata.inject(scene, [node!], parameters);
  const evidence = await heal(scene, fault);
  const before = Number(fault.evidence[`${node!.name} log ended before at`]);
  expect(Number(evidence[`${node!.name} log ends at`])).toBeLessThan(before);
  await eventually('it has caught up', async () => {
    const log = await readMetadataLog(scene.cluster, node!);
    return getMetadataEndOffset(log) > before;
  });
});

it('everything is gone for good when the storage is formatted again', async () => {
  const fault = await reformat.inject(scene, null, {});
  expect(fault.evidence).toMatchObject({ 'nodes formatted': scene.cluster.topology.nodes.length });
  await fault.undo();
  await fault.awaitHealed();
  expect((await waitForHealth(scene, 60_000)).health).toHaveProperty('evidence');
  expect(await isThere(scene.topic)).toBe(false);
  expect(await isThere('after-the-copy')).toBe(false);
  await makeTopic('in-the-new-cluster');
  await eventually('a topic can be made', () => isThere('in-the-new-cluster'));
});

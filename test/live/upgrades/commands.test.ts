/** Runs every command that reports and docs give for production, in the order of their instructions. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { type Command, commands } from '../../../src/jobs/upgrade/model/commands.ts';
import { replaceNode } from '../../../src/jobs/upgrade/run/replace.ts';
import { findAddress } from '../../../src/jobs/upgrade/run/replacement/parts.ts';
import { restartOneByOne } from '../../../src/jobs/upgrade/run/rolling-restart.ts';
import { runCommand } from '../../../src/jobs/upgrade/run/tools.ts';
import type { UpgradeContext } from '../../../src/jobs/upgrade/run/upgrade-context.ts';
import { activeController } from '../../../src/kafka/requests/administration.ts';
import { parseBrokerFile } from '../../../src/kafka/setup/broker-file.ts';
import { listMembers } from '../../../src/model/cluster/cluster.ts';
import type { SpareRole, StandingMode } from '../../../src/model/cluster/mode.ts';
import { killProcess } from '../../../src/model/cluster/process-life.ts';
import { findNodes, findSpare } from '../../../src/model/cluster/topology.ts';
import { findZooKeeperLeader } from '../../../src/model/cluster/zookeeper.ts';
import { docker } from '../engine.ts';
import { eventually, type LiveScene, liveScene } from '../scene.ts';
import { testIf } from '../test-if.ts';
import { countVoters } from './voters.ts';

interface Scenario {
  mode: StandingMode;
  quorum: 'static' | 'dynamic';
  kafka: string;
  /** After the replacements, the cluster is upgraded to this version and its level of `metadata.version`. */
  upgrade?: { to: string; level: string };
}

const scenarios: Scenario[] = [
  // Up to 3.7, Kafka compares controller.quorum.voters with the file quorum-state.
  { mode: 'kraft', quorum: 'static', kafka: '3.3.2', upgrade: { to: '3.4.1', level: '8' } },
  { mode: 'kraft', quorum: 'dynamic', kafka: '4.4.0' },
  { mode: 'zk', quorum: 'static', kafka: '3.9.2' },
];

/** For a controller that never starts. */
const formatted = (quorum: string) => `process.roles=controller
node.id=9
${quorum}
listeners=CONTROLLER://localhost:9999
controller.listener.names=CONTROLLER
log.dirs=/tmp/formatted
`;

describe.each(scenarios)('$mode $kafka, $quorum', ({ mode, kafka, quorum, upgrade }) => {
  const { to, level } = upgrade ?? {};
  let scene: LiveScene;
  let context: UpgradeContext;
  /** Every command that was typed so far. */
  const typed = new Set<string>();
  const coordinator: SpareRole = mode === 'zk' ? 'zookeeper' : 'controller';

  beforeAll(async () => {
    const image = to && (await findKafkaImage(docker, { version: to, say: () => {} }));
    scene = await liveScene(mode, {
      kafka,
      ...(image && { images: new Map([[to!, image]]) }),
      sizes: { spares: [coordinator, 'broker'] },
      settings: quorum === 'dynamic' ? { cluster: { quorum } } : {},
      diskBytes: 256 << 20,
    });
    const { cluster, admin, signal } = scene;
    context = {
      cluster,
      admin,
      signal,
      async activeController() {
        const id = await activeController(admin, mode);
        return listMembers(cluster, mode === 'zk' ? 'broker' : 'controller').find((node) => node.id === id);
      },
      exercise: async () => {},
      pauseWork: () => undefined,
      observeStep: () => undefined,
      recordAction({ command = '' }) {
        for (const each of Object.values<Command>(commands))
          if (patternOf(each).test(command)) typed.add(each.text);
      },
    };
  });
  afterAll(() => scene?.remove());

  const run = async (
    command: Command,
    values: Record<string, string> = {},
    files: Record<string, string> = {},
  ) => {
    const { broker, values: address } = await findAddress(context);
    const printed = await runCommand(context, broker, command, { ...address, ...values }, files);
    typed.add(command.text);
    return printed;
  };

  test('the checks print nothing while every replica is in sync', async () => {
    expect(await run(commands.describeTopics)).toMatch(/Topic: effects/);
    const { broker } = await findAddress(context);
    expect((await scene.cluster.java.run(broker, '-version', [])).printed).toMatch(/version "\d+/);
    typed.add(commands.showJava.text);
    if (mode === 'kraft') {
      expect(await run(commands.describeQuorum)).toMatch(/LeaderId:\s+10\d/);
      expect(await run(commands.describeFeatures)).toMatch(/metadata\.version/);
    }
    for (const command of [
      commands.listUnderReplicated,
      commands.listUnderMinIsr,
      commands.listAtMinIsr,
      commands.listUnavailable,
    ])
      expect(await run(command), command.text).not.toMatch(/Topic:/);
  });

  test(`a dead ${coordinator} is replaced${mode === 'kraft' ? ', while a majority serves' : ''}`, async () => {
    const { cluster } = scene;
    const leader =
      mode === 'zk' ? (await findZooKeeperLeader(cluster))?.node : await context.activeController();
    const voters = mode === 'zk' ? undefined : await countVoters(scene);
    await killProcess(cluster, leader!);
    await replaceNode(context, coordinator, {
      dead: leader!,
      spare: findSpare(cluster.topology, coordinator)!,
    });
    const counted = await voters?.stop();
    if (counted === undefined) return;
    const lines = counted.counts.map(
      ({ atMs, serving }) => `${atMs} ms: ${serving.length} serve (${serving.join(', ')})`,
    );
    console.log([`${counted.samples} samples`, ...lines].join('\n'));
    expect(Math.min(...counted.counts.map(({ serving }) => serving.length))).toBe(2);
  });

  test('a dead broker is noticed by the checks, and replaced', async () => {
    const { cluster } = scene;
    const dead = findNodes(cluster.topology, 'broker')[0]!;
    await killProcess(cluster, dead);
    const isNoticed = async () => (await run(commands.listUnderReplicated)).includes('Topic: effects');
    await eventually('a replica is missing', isNoticed);
    expect(await run(commands.listAtMinIsr)).toMatch(/Topic: effects/);
    await replaceNode(context, 'broker', { dead, spare: findSpare(cluster.topology, 'broker')! });
    expect(await run(commands.listUnderReplicated)).not.toMatch(/Topic:/);
  });

  test('settings are read, and set for all brokers', async () => {
    expect(await run(commands.describeTopicSettings)).toMatch(/min\.insync\.replicas=2/);
    expect(await run(commands.setMinIsr, { N: '2' })).toMatch(/Completed updating/);
    const { settings } = parseBrokerFile(await run(commands.describeBrokerSettings));
    expect(settings).toMatchObject({ 'min.insync.replicas': '2' });
  });

  testIf(mode === 'kraft')('a disk is formatted for a new controller', async () => {
    const file = (text: string) => ({ 'server.properties': formatted(text) });
    const cluster = { CLUSTER: await scene.admin.clusterId() };
    const isDynamic = quorum === 'dynamic';
    const printed = isDynamic
      ? await run(
          commands.formatNewVoter,
          cluster,
          file('controller.quorum.bootstrap.servers=localhost:9999'),
        )
      : await run(commands.format, cluster, file('controller.quorum.voters=9@localhost:9999'));
    expect(printed).toMatch(/Formatting .*\/tmp\/formatted/);
  });

  testIf(to !== undefined)(`the features can be upgraded to those of Kafka ${to}`, async () => {
    for (const role of ['controller', 'broker'] as const) {
      const nodes = listMembers(scene.cluster, role);
      await restartOneByOne(context, nodes, { kafkaVersion: to! }, { what: 'roll', result: `runs ${to}` });
    }
    const feature = { NAME: 'metadata.version', LEVEL: level! };
    expect(await run(commands.upgradeFeatures, feature)).toMatch(/metadata\.version was upgraded/);
  });

  const isForThis = (command: Command) =>
    (command.modes ?? [mode]).includes(mode) &&
    (command.quorum ?? quorum) === quorum &&
    (command !== commands.upgradeFeatures || to !== undefined);
  const texts = Object.values<Command>(commands)
    .filter(isForThis)
    .map(({ text }) => text);
  test.each(texts)('%s', (text) => {
    expect([...typed]).toContain(text);
  });
});

/** The command with any values. */
function patternOf({ text }: Command): RegExp {
  const parts = text.split(/[A-Z]+(?::\d+)?/).map((part) => part.replaceAll('.', '\\.'));
  return new RegExp(`${parts.join('\\S+')}(?! -)`);
}

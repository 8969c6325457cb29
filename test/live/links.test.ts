/**
 * Every link is a Toxiproxy proxy, and no traffic goes around it. connect.go checks that inside the networks
 * of the nodes.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { pack } from 'tar-stream';
import { Toxiproxy } from 'toxiproxy-node-client';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runCommand } from '../../src/base/run-command.ts';
import { bootCluster, newClusterId } from '../../src/drivers/docker/boot.ts';
import { ensurePrograms } from '../../src/drivers/docker/engine/install.ts';
import { removeCluster } from '../../src/drivers/docker/engine/leftovers.ts';
import { ownerLabels } from '../../src/drivers/docker/engine/ownership.ts';
import { findKafkaImage } from '../../src/drivers/docker/images/kafka-image.ts';
import { findToxiproxyImage } from '../../src/drivers/docker/images/toxiproxy-image.ts';
import { followLog } from '../../src/drivers/docker/logs.ts';
import type { Cluster } from '../../src/model/cluster/cluster.ts';
import { defaultSizes } from '../../src/model/cluster/mode.ts';
import {
  clients,
  createTopology,
  getPort,
  type Link,
  type Node,
  portKinds,
} from '../../src/model/cluster/topology.ts';
import { docker, listResources } from './engine.ts';

const say = () => {};

/** The result of a connection: refused or impossible, accepted and closed at once, or open. */
type Fate = 'refused' | 'closed' | 'open';

// This mode has the most kinds of links, and all modes build them in the same way.
describe('with ZooKeeper', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    const image = await findKafkaImage(docker, { version: '3.9.2', say });
    const toxiproxyImage = await findToxiproxyImage(docker, { say });
    const options = { topology: createTopology('zk', defaultSizes), image, toxiproxyImage, settings: {} };
    cluster = await bootCluster(docker, newClusterId(), options, new AbortController().signal);
  });
  afterAll(async () => {
    await removeCluster(docker, cluster.id);
    expect(await listResources()).toEqual([]);
  });

  const inNodes = () => cluster.topology.links.filter((link) => link.source !== clients);

  test('each link has a proxy with its name', async () => {
    const proxies = await new Toxiproxy(cluster.toxics!.address).getAll();
    expect(Object.keys(proxies).sort()).toEqual(cluster.topology.links.map((link) => link.name).sort());
    expect(Object.values(proxies).every((proxy) => proxy.enabled)).toBe(true);
  });

  test('each node can use exactly its own links', async () => {
    const { nodes, links } = cluster.topology;
    for (const source of nodes) {
      const own = new Set(links.filter((link) => link.source === source.name).map(addressOf));
      const all = nodes
        .filter((node) => node !== source)
        .flatMap((node) => portKinds.map((service) => `${node.name}:${getPort(nodes, node, service)}`));
      const fates = await connect(cluster, source.name, all);
      const open = all.filter((_, index) => fates[index] !== 'refused');
      expect(new Set(open), `from ${source.name}`).toEqual(own);
    }
  });

  test('cutting a link cuts only that link', async () => {
    const [first, ...others] = inNodes();
    const cut = cluster.links!.refuse([first!]);
    await cut.on();
    expect(await fateOf(cluster, first!)).toBe('refused');
    for (const link of others.slice(0, 6)) expect(await fateOf(cluster, link), link.name).not.toBe('refused');
    await cut.off();
    expect(await fateOf(cluster, first!)).not.toBe('refused');
  });

  test('with all links cut, the nodes cannot reach each other', async () => {
    const links = inNodes();
    const cut = cluster.links!.refuse(links);
    await cut.on();
    for (const link of links) expect(await fateOf(cluster, link), link.name).toBe('refused');

    // Nor by the address of the other node, nor anything outside.
    const addresses = await Promise.all(cluster.topology.nodes.map((node) => hostAddress(cluster, node)));
    for (const [index, node] of cluster.topology.nodes.entries()) {
      const foreign = addresses.filter((_, other) => other !== index);
      const targets = foreign.flatMap((address) => links.map((link) => `${address}:${link.port}`));
      const fates = await connect(cluster, node.name, [...new Set(targets)]);
      expect(new Set(fates), `from ${node.name}`).toEqual(new Set(['refused']));
    }
    await cut.off();
  });

  test("brokers' ports and Toxiproxy's API are published on 127.0.0.1 only", async () => {
    const containers = await docker.listContainers({
      filters: { label: [`kafka-chaos.cluster=${cluster.id}`] },
    });
    const published = containers.flatMap((container) => container.Ports.filter((port) => port.PublicPort));
    expect(published.length).toBeGreaterThanOrEqual(4);
    expect(new Set(published.map((port) => port.IP))).toEqual(new Set(['127.0.0.1']));
  });
});

const addressOf = (link: Link) => `${link.destination}:${link.port}`;

async function fateOf(cluster: Cluster, link: Link): Promise<Fate> {
  return (await connect(cluster, link.source, [addressOf(link)]))[0]!;
}

async function hostAddress(cluster: Cluster, node: Node): Promise<string> {
  const host = await docker.getContainer(`kafka-chaos-${cluster.id}-${node.name}-host`).inspect();
  return Object.values(host.NetworkSettings.Networks)[0]!.IPAddress;
}

/** Tries connections from the network of a node, and returns their results. */
async function connect(cluster: Cluster, node: string, addresses: readonly string[]): Promise<Fate[]> {
  const container = await docker.createContainer({
    Image: await findToxiproxyImage(docker, { say }),
    Entrypoint: ['/connect'],
    Cmd: [...addresses],
    Labels: ownerLabels(cluster.id),
    HostConfig: { NetworkMode: `container:kafka-chaos-${cluster.id}-${node}-host` },
  });
  try {
    const archive = pack();
    archive.entry({ name: 'connect', mode: 0o755 }, program);
    archive.finalize();
    await container.putArchive(Readable.from(archive), { path: '/' });
    await container.start();
    return (await Array.fromAsync(followLog(container))) as Fate[];
  } finally {
    await container.remove({ force: true, v: true });
  }
}

let program: Buffer;
beforeAll(async () => {
  await ensurePrograms([{ program: 'go', package: 'golang-go' }], 'to test links', say);
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-connect-'));
  const path = join(folder, 'connect');
  const source = fileURLToPath(new URL('connect.go', import.meta.url));
  await runCommand('go', ['build', '-o', path, source], { env: { ...process.env, CGO_ENABLED: '0' } });
  program = readFileSync(path);
  rmSync(folder, { recursive: true });
});

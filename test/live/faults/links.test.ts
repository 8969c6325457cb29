/** The effects of link faults on Kafka and its clients. The proxies are the same in every mode. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { bandwidth } from '../../../src/faults/bandwidth.ts';
import { blackhole } from '../../../src/faults/blackhole.ts';
import { cut } from '../../../src/faults/cut.ts';
import type { ActiveFault } from '../../../src/faults/fault.ts';
import { flap } from '../../../src/faults/flap.ts';
import { latency } from '../../../src/faults/latency.ts';
import { limitData } from '../../../src/faults/limit-data.ts';
import { partition } from '../../../src/faults/partition.ts';
import { reset } from '../../../src/faults/reset.ts';
import { slice } from '../../../src/faults/slice.ts';
import { slowClose } from '../../../src/faults/slow-close.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { readAll } from '../../../src/kafka/requests/final-reader.ts';
import { payloadBytes } from '../../../src/kafka/requests/payload.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { accessThrough } from '../../../src/model/cluster/access.ts';
import { findLinks, type LinkTarget } from '../../../src/model/cluster/link-targets.ts';
import { closingRequest, pingRequest } from '../../../src/model/cluster/ping.ts';
import { findCandidates } from '../../../src/model/cluster/targets.ts';
import type { Link, Node } from '../../../src/model/cluster/topology.ts';
import { listenAfter } from '../bare-client.ts';
import { listResources } from '../engine.ts';
import { eventually, heal, type LiveScene, liveScene } from '../scene.ts';
import { soonGivenUp } from '../soon-given-up.ts';

/** A longer response time than without a fault, and a shorter one than every delay of these tests. */
const promptMs = 150;

let scene: LiveScene;
/** The leader of partition 0, and its followers. */
let leader: Node;
let followers: Node[];
let active: ActiveFault | undefined;
beforeAll(async () => {
  scene = await liveScene('kraft', { settings: soonGivenUp('kraft') });
  await write(200);
});
afterAll(async () => {
  await scene.remove();
  expect(await listResources()).toEqual([]);
});

const find = async () => {
  leader = await scene.leader();
  followers = findCandidates({ allOf: 'broker' }, scene.cluster.topology).filter((node) => node !== leader);
};
const links = (target: LinkTarget) =>
  findLinks(target, scene.cluster.topology, (each) => findCandidates(each, scene.cluster.topology));
const fromClients = () => links({ from: 'clients', to: { node: leader.name } });
const end = () => heal(scene, active!);
const answers = async (asked: readonly Link[]) =>
  (await scene.cluster.pings.links(asked, { timeoutMs: 500, idleMs: 20, request: pingRequest })).map(
    ({ answer }) => answer,
  );
/** The address of the leader for clients. */
const server = () => {
  const index = findCandidates({ allOf: 'broker' }, scene.cluster.topology).indexOf(leader);
  return scene.cluster.access.bootstrapServers[index]!;
};
/** The response of the leader over a new connection, and its time. */
const client = async () => {
  const admin = openAdmin(accessThrough(scene.cluster.access, server()), 'effect');
  const began = performance.now();
  try {
    await admin.topicState(scene.topic);
    return { got: 'an answer', ms: performance.now() - began };
  } catch (error) {
    return { got: messagesOf(error as Error), ms: performance.now() - began };
  } finally {
    await admin.close();
  }
};
/** Checks that clients are answered as fast as without a fault. */
const isWell = () =>
  eventually('a client is answered at once', async () => {
    const { got, ms } = await client();
    return got === 'an answer' && ms < promptMs;
  });
const write = async (records: number) => {
  const { access } = scene.cluster;
  const producer = await rawProducer({
    access,
    topic: scene.topic,
    clientId: 'effect',
    giveUpAfterMs: 30_000,
  });
  const send = async (n: number) => (await producer.send(0, `effect/${n}`)).outcome;
  // The leader of a new topic may not know its role yet.
  await eventually('the leader takes a record', async () => (await send(0)) === 'ok');
  for (let n = 1; n < records; n++) expect(await send(n)).toBe('ok');
  await producer.close();
};
const readAgain = async () => {
  // New connections, because the last fault may have cut the old ones.
  const admin = openAdmin(scene.cluster.access, 'effect');
  let count = 0;
  const began = performance.now();
  try {
    const partitions = await readAll(admin, scene.topic, () => count++);
    const stopped = partitions.flatMap((each) => each.stopped ?? []);
    return { count, stopped, ms: performance.now() - began };
  } finally {
    await admin.close();
  }
};

test('latency: responses are late', async () => {
  await find();
  await isWell();
  active = await latency.inject(scene, fromClients(), {
    latencyMs: 300,
    jitterMs: 0,
    direction: 'answers',
  });
  const { got, ms } = await client();
  expect(got).toBe('an answer');
  expect(ms).toBeGreaterThan(300);
  await end();
  await isWell();
});

test('blackhole: connections are accepted, but requests get no response', async () => {
  await find();
  active = await blackhole.inject(scene, fromClients(), { direction: 'both' });
  const { got } = await client();
  expect(got).toMatch(/time/i);
  expect(got).not.toMatch(/ECONNREFUSED/);
  await end();
});

test('cut: connections are refused', async () => {
  await find();
  active = await cut.inject(scene, fromClients(), {});
  const { got, ms } = await client();
  expect(got).toMatch(/ECONNREFUSED|ECONNRESET|closed/i);
  expect(ms).toBeLessThan(1_000);
  expect(await answers(fromClients())).toEqual(['refused']);
  await end();
  await isWell();
});

test('reset: connections are reset after the given time', async () => {
  await find();
  active = await reset.inject(scene, fromClients(), { afterMs: 500 });
  const { pieces, endMs } = await listenAfter(server(), pingRequest('client'), 3_000);
  expect(pieces).toEqual([]);
  expect(endMs).toBeGreaterThan(400);
  expect((await client()).got).toMatch(/ECONNRESET|closed/i);
  await end();
  await isWell();
});

test('slow-close: clients learn late that the broker closed a connection', async () => {
  await find();
  const closedMs = async () => {
    const { pieces, endMs } = await listenAfter(server(), closingRequest('client'), 5_000);
    expect(pieces).toEqual([]);
    return endMs;
  };
  await eventually('a connection ends at once', async () => (await closedMs())! < promptMs);
  active = await slowClose.inject(scene, fromClients(), { delayMs: 1_500 });
  expect(await closedMs()).toBeGreaterThan(1_450);
  expect(await closedMs()).toBeLessThan(3_000);
  await isWell();
  await end();
  await eventually('a connection ends at once again', async () => (await closedMs())! < promptMs);
});

test('slice: a response arrives in small pieces', async () => {
  await find();
  const heard = async () => {
    const { pieces, lastMs } = await listenAfter(server(), pingRequest('client'), 500);
    const bytes = pieces.reduce((sum, each) => sum + each, 0);
    return { pieces: pieces.length, bytes, lastMs };
  };
  await isWell();
  const whole = await heard();
  expect(whole.pieces).toBeLessThan(4);
  // Pieces have 16 to 24 bytes, unless they are too close to each other.
  active = await slice.inject(scene, fromClients(), { bytes: 20, delayMs: 20, direction: 'answers' });
  const sliced = await heard();
  expect(sliced.bytes).toBe(whole.bytes);
  expect(sliced.pieces).toBeGreaterThan(whole.bytes / 40);
  expect(sliced.lastMs).toBeGreaterThan((whole.bytes / 30) * 20);
  const { got, ms } = await client();
  expect(got).toBe('an answer');
  expect(ms).toBeGreaterThan(promptMs);
  await end();
  await isWell();
  expect((await heard()).pieces).toBeLessThan(4);
});

test('bandwidth: records arrive at the given rate', async () => {
  await find();
  const before = await readAgain();
  expect(before.count).toBeGreaterThanOrEqual(200);
  // Only the bytes of the values, at 10 per millisecond.
  const atLeastMs = (before.count * payloadBytes) / 10;
  expect(before.ms).toBeLessThan(atLeastMs / 2);
  active = await bandwidth.inject(scene, fromClients(), { kilobytesPerSecond: 10, direction: 'answers' });
  const during = await readAgain();
  expect(during.count).toBe(before.count);
  expect(during.ms).toBeGreaterThan(atLeastMs);
  await end();
  expect((await readAgain()).ms).toBeLessThan(atLeastMs / 2);
});

test('limit-data: only small responses arrive completely', async () => {
  await find();
  active = await limitData.inject(scene, fromClients(), { bytes: 3_000 });
  const { count, stopped } = await readAgain();
  expect(count).toBe(0);
  expect(stopped).toEqual([expect.stringMatching(/closed/i)]);
  expect((await client()).got).toBe('an answer');
  await end();
  expect((await readAgain()).count).toBeGreaterThanOrEqual(200);
});

test('one-way partition: one follower cannot reach the leader, but the leader can reach it', async () => {
  await find();
  const [follower, other] = followers as [Node, Node];
  const way = links({ from: { node: follower.name }, to: { node: leader.name } });
  const back = links({ from: { node: leader.name }, to: { node: follower.name } });
  active = await partition.inject(scene, way, { as: 'silence' });
  expect(new Set(await answers(way))).toEqual(new Set(['silent']));
  expect(new Set(await answers(back))).toEqual(new Set(['bytes']));
  // A broker that cannot fetch leaves the ISR as soon as there are new records. The other follower stays.
  await eventually('the follower is out of the ISR', async () => {
    await write(1);
    const { isr } = await partitionZero(scene);
    return !isr.includes(follower.id) && isr.includes(other.id);
  });
  expect((await partitionZero(scene)).leader).toBe(leader.id);
  await end();
});

test('a broker without a link to the controllers is fenced, while clients still reach it', async () => {
  await find();
  const { name } = leader;
  const coordination = links({ between: { node: name }, and: { allOf: 'quorum' }, service: 'quorum' });
  active = await partition.inject(scene, coordination, { as: 'silence' });
  await eventually('another broker leads', async () => {
    const state = await othersView(scene, leader);
    return state.leader !== leader.id && !state.isr.includes(leader.id);
  });
  expect((await client()).got).toBe('an answer');
  expect(await answers(fromClients())).toEqual(['bytes']);
  await end();
});

test('flap: connections are refused and accepted in turn', async () => {
  await find();
  active = await flap.inject(scene, fromClients(), {
    of: { fault: 'cut', with: {} },
    onMs: 300,
    offMs: 300,
  });
  const seen = new Set<string>();
  await eventually('both were seen', async () => {
    for (const answer of await answers(fromClients())) seen.add(answer);
    return seen.has('refused') && seen.has('bytes');
  });
  await end();
});

/** The messages of an error and its causes. */
function messagesOf(error: Error & { errors?: Error[]; code?: string }): string {
  const causes = [...(error.errors ?? []), ...(error.cause instanceof Error ? [error.cause] : [])];
  return [error.code ?? '', error.message, ...causes.map((each) => messagesOf(each))].join(' ');
}

async function partitionZero({ admin, topic }: LiveScene) {
  const { partitions } = await admin.topicState(topic);
  return partitions.find(({ partition }) => partition === 0)!;
}

/**
 * The state of partition 0 from reachable brokers. The broker that is cut off still reports itself as leader.
 */
async function othersView({ cluster, topic }: LiveScene, cutOff: Node) {
  const brokers = findCandidates({ allOf: 'broker' }, cluster.topology);
  const servers = cluster.access.bootstrapServers.filter((_, index) => brokers[index] !== cutOff);
  const admin = openAdmin(accessThrough(cluster.access, ...servers), 'effect');
  try {
    return await partitionZero({ admin, topic } as LiveScene);
  } finally {
    await admin.close();
  }
}

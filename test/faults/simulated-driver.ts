/** A driver in memory: a simulated cluster with all abilities that faults and upgrades use. */

import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../src/base/errors.ts';
import { allSettledOrThrow } from '../../src/base/promises.ts';
import { controlIdleConnections, controlLinks } from '../../src/drivers/docker/link-control.ts';
import { answersToxic } from '../../src/drivers/docker/links.ts';
import type { FaultContext } from '../../src/faults/fault.ts';
import type { Admin } from '../../src/kafka/requests/admin.ts';
import type { Resolver } from '../../src/model/cluster/abilities/network.ts';
import {
  type NodeChange,
  NotRunningError,
  RefusedError,
} from '../../src/model/cluster/abilities/processes.ts';
import type { FileEntry } from '../../src/model/cluster/abilities/storage.ts';
import type { Access, Login } from '../../src/model/cluster/access.ts';
import type { Cluster } from '../../src/model/cluster/cluster.ts';
import { getInitialCoordination } from '../../src/model/cluster/migration.ts';
import { getMainPortKind, pingRequest } from '../../src/model/cluster/ping.ts';
import {
  type LinkState,
  type NodeState,
  type SimulatedCluster,
  topic,
  usedBytes,
} from './simulated-cluster.ts';
import { simulateLinkPing, simulatePing } from './simulated-pings.ts';
import { javaOf } from './simulated-tools.ts';

const logPollMs = 500;
const electionLine =
  '[2026-11-25T10:00:00,000] INFO 1 successfully elected as the controller. Epoch incremented to 2';

export function createContext(simulation: SimulatedCluster, signal: AbortSignal): FaultContext {
  const consumerGate: FaultContext['consumerGate'] = {
    close: () => simulation.act('close', 'the gate', () => simulation.closeGate()),
    open: () => simulation.act('open', 'the gate', () => simulation.openGate()),
    connections: () => simulation.observed.consumer.connections,
    refused: () => simulation.observed.consumer.refused,
  };
  const setKilled = (isKilled: boolean): void => {
    simulation.state.isClientKilled = isKilled;
  };
  const group = {
    process: 'java group',
    kill: () => simulation.act('kill', 'the client', () => setKilled(true)),
    restart: () => void simulation.act('start', 'the client', () => setKilled(false)),
    hasExited: () => simulation.observed.isClientKilled,
  };
  const controls = { consumerGate, clientGroups: [group] };
  return { cluster: clusterOf(simulation), admin: adminOf(simulation), topic, ...controls, signal };
}

export function clusterOf(simulation: SimulatedCluster): Cluster {
  const nodeOf = ({ name }: { name: string }) => simulation.node(name);
  const seen = ({ name }: { name: string }) => simulation.observed.nodes[name]!;
  const cluster: Cluster & { simulation: SimulatedCluster } = {
    simulation,
    id: 'simulated',
    topology: simulation.topology,
    kafkaVersion: '3.9.2',
    access: { bootstrapServers: [] },
    clientAccess: clientAccessOf(simulation),
    images: {},
    bootMs: 0,
    release: async () => {},
    isMember: ({ name }) => simulation.coordination.has(name),
    journal: {
      add: (repair) => simulation.repairs.add(repair),
      remove: (repair) => simulation.repairs.delete(repair),
    },
    coordinatedBy: (node) =>
      simulation.coordination.get(node.name) ?? getInitialCoordination(simulation.topology, node),
    processes: {
      async state(node) {
        const { running, paused, pid, exitCode, oomKilled, startedAt, finishedAt } = seen(node);
        return { running, paused, pid, exitCode, oomKilled, startedAt, finishedAt };
      },
      signal: (node, signal) =>
        simulation.act(`kill ${signal}`, node.name, () => {
          if (!nodeOf(node).running) throw new NotRunningError(`${node.name} is not running`);
          if (signal === 'SIGKILL') simulation.end(node.name, 137);
          else if (signal === 'SIGQUIT') simulation.log(node.name, `Total 912345 ${usedBytes}`);
          else simulation.terminate(node.name);
        }),
      async waitForExit(node, startedAt, { atMostMs, signal }) {
        const untilMs = performance.now() + atMostMs;
        while (nodeOf(node).running && nodeOf(node).startedAt === startedAt) {
          if (performance.now() > untilMs) throw new EnvironmentError('the process did not exit');
          await sleep(10, undefined, signal && { signal });
        }
      },
      start: (node) =>
        simulation.act('start', node.name, () => {
          if (!nodeOf(node).running) simulation.start(node.name);
        }),
      watch: async () => {},
    },
    downtime: true,
    watchdog: true,
    pausing: {
      pause: (node) =>
        simulation.act('pause', node.name, () => {
          if (nodeOf(node).paused) throw new RefusedError(`${node.name} is already paused`);
          nodeOf(node).paused = true;
        }),
      resume: (node) =>
        simulation.act('unpause', node.name, () => {
          nodeOf(node).paused = false;
        }),
    },
    pings: {
      async node(node, { request = pingRequest } = {}) {
        const state = nodeOf(node);
        if (state.running && state.cpuQuota > 0) state.throttledPeriods += 3;
        const service = getMainPortKind(node);
        return simulatePing(simulation, node.name, service, request(service));
      },
      links: async (links, { request = pingRequest, timeoutMs, waitMs }) =>
        links.map((link) => simulateLinkPing(simulation, link, request(link.service), timeoutMs, waitMs)),
    },
    ...controlLinks(proxiesOf(simulation), 'http://toxiproxy'),
    idleConnections: controlIdleConnections(proxiesOf(simulation)),
    packets: {
      lose(links, percent, direction) {
        const loss = { name: 'loss', type: 'loss', stream: direction, attributes: { percent } };
        const isLost = (name: string) =>
          simulation.observed.links[name]!.toxics.some(({ type }) => type === 'loss');
        const forEach = (operation: string, change: (toxics: LinkState['toxics']) => LinkState['toxics']) => {
          const each = links.map(({ name }) =>
            simulation.act(operation, name, () => {
              simulation.link(name).toxics = change(simulation.link(name).toxics);
            }),
          );
          return allSettledOrThrow(each).then(() => {});
        };
        return {
          on: () => forEach('lose packets', (toxics) => [...toxics, loss]),
          off: () => forEach('deliver packets', (toxics) => toxics.filter((each) => each !== loss)),
          countLost: async () => links.filter(({ name }) => isLost(name)).length * percent,
        };
      },
    },
    network: {
      isConnected: async (node) => nodeOf(node).connected,
      disconnect: (node) =>
        simulation.act('disconnect', node.name, () => {
          nodeOf(node).connected = false;
        }),
      connect: (node) =>
        simulation.act('connect', node.name, () => {
          nodeOf(node).connected = true;
        }),
    },
    dns: { getResolver: ({ name }) => resolverOf(simulation, name) },
    clientDns: resolverOf(simulation, 'clients'),
    logs: {
      async read({ name }) {
        if (!simulation.coordination.has(name)) throw new EnvironmentError(`${name} is not in the cluster`);
        const lines = simulation.logs.get(name) ?? [];
        return [...lines, ...(name === simulation.elected ? [electionLine] : [])].join('\n');
      },
      async *follow(node, signal) {
        for (let read = 0; !signal?.aborted;) {
          const lines = (simulation.logs.get(node.name) ?? []).slice(read);
          read += lines.length;
          yield* lines;
          if (!nodeOf(node).running) return;
          await sleep(logPollMs, undefined, signal && { signal }).catch(() => {});
        }
      },
    },
    java: javaOf(simulation),
    cpus: {
      getLimit: async (node) => (nodeOf(node).cpuQuota > 0 ? nodeOf(node).cpuQuota / 100_000 : -1),
      limit: (node, cpus) =>
        simulation.act('update', node.name, () => {
          nodeOf(node).cpuQuota = cpus < 0 ? -1 : cpus * 100_000;
        }),
      countThrottledPeriods: async (node) => seen(node).throttledPeriods,
      getUsedMs: async () => 500,
    },
    memory: {
      getUse: async (node) => ({ usedBytes, limitBytes: seen(node).memoryBytes }),
      limit: (node, bytes) =>
        simulation.act('update', node.name, () => {
          nodeOf(node).memoryBytes = bytes;
        }),
      removeLimit: (node, machineBytes) =>
        simulation.act('update', node.name, () => {
          nodeOf(node).memoryBytes = machineBytes;
        }),
      consume: (node, bytes) =>
        simulation.act('eat', node.name, () => {
          if (usedBytes + bytes > nodeOf(node).memoryBytes) simulation.end(node.name, 137, true);
        }),
    },
    files: {
      list: async (node, folder) =>
        Object.keys(nodeOf(node).files).flatMap((path) =>
          path.startsWith(`${folder}/`) ? [path.slice(folder.length + 1)] : [],
        ),
      async read(node, path) {
        const content = nodeOf(node).files[path];
        return content === undefined ? undefined : { path, ...entry(path, content) };
      },
      write: (node, { path, content }) =>
        simulation.act('write', node.name, () => {
          nodeOf(node).files[path] = content.toString('hex');
        }),
      async readFolder(node, path) {
        const inside = Object.entries(nodeOf(node).files).filter(([name]) => name.startsWith(`${path}/`));
        return [entry(`${path}/`, ''), ...inside.map(([name, content]) => entry(name, content))];
      },
      replaceFolder: (node, path, entries) =>
        simulation.act('write', node.name, () => {
          const { files } = nodeOf(node);
          for (const name of Object.keys(files)) if (name.startsWith(`${path}/`)) delete files[name];
          for (const { header, content } of entries.slice(1)) files[header.name] = content.toString('hex');
        }),
      has: async (node, path) =>
        Object.keys(nodeOf(node).files).some((name) => name === path || name.startsWith(`${path}/`)),
      mark: (node) =>
        simulation.act('write', node.name, () => {
          nodeOf(node).files.mark = '00';
          return 'mark';
        }),
    },
    disks: {
      async fill(node) {
        await simulation.act('fill', node.name, () => simulation.fill(node.name));
        return spaceOf(seen(node).diskFilled);
      },
      async free(node) {
        await simulation.act('free', node.name, () => {
          nodeOf(node).diskFilled = false;
        });
        return spaceOf(seen(node).diskFilled);
      },
      getSpace: async (node) => spaceOf(seen(node).diskFilled),
    },
    slowDisks: {
      delay(node, { delayMs }) {
        const change = (operation: string, delays: NodeState['diskDelays']) =>
          simulation.act(operation, node.name, () => {
            nodeOf(node).diskDelays = delays;
          });
        return {
          on: () => change('slow down', [...nodeOf(node).diskDelays, delayMs]),
          off: () =>
            change(
              'speed up',
              nodeOf(node).diskDelays.filter((each) => each !== delayMs),
            ),
        };
      },
      fail: (node) => ({
        on: () =>
          simulation.act('add I/O errors', node.name, () => {
            nodeOf(node).logDirectory = 'failed';
          }),
        off: () =>
          simulation.act('remove I/O errors', node.name, () => {
            if (nodeOf(node).logDirectory === 'failed') nodeOf(node).logDirectory = 'repaired';
          }),
      }),
      async measure(node) {
        const startMs = performance.now();
        while (seen(node).diskDelays.includes('stall')) await sleep(10);
        await sleep(Math.max(0, ...seen(node).diskDelays.map(Number)));
        const tookMs = performance.now() - startMs;
        return { writeMs: tookMs, flushMs: tookMs };
      },
    },
    acls: { user: 'application', tried: new Map() },
    certificates: {
      replace: (node, _, { expiresInMs, isTrusted = true }) =>
        simulation.act('certify', node.name, () => {
          nodeOf(node).certificate = expiresInMs !== undefined ? 'expired' : isTrusted ? 'good' : 'untrusted';
        }),
      read: async (node) => ({
        expiresAt: new Date(seen(node).certificate === 'expired' ? 0 : '9999-01-01'),
        isTrusted: seen(node).certificate !== 'untrusted',
      }),
    },
    quotas: {
      has: async (clientId) => clientId in simulation.observed.quotas,
      set: (clientId, bytesPerSecond) =>
        simulation.act('set quota', clientId, () => {
          if (bytesPerSecond === null) delete simulation.state.quotas[clientId];
          else simulation.state.quotas[clientId] = bytesPerSecond;
        }),
      measureThrottleMs: async (clientId) => [0, clientId in simulation.observed.quotas ? 700 : 0],
    },
    logins: {
      setPassword: ({ username, password }) =>
        simulation.act('set password', username, () => {
          simulation.state.password = password;
        }),
    },
    replacement: {
      identify: (node) => seen(node).container,
      describe: () => ({ kafkaVersion: '3.9.2' }),
      replace: ({ name }, clusterId) =>
        simulation.act('replace', name, () => {
          simulation.onReplace(name, clusterId);
          simulation.replace(name);
        }),
      async start({ name }, clusterId) {
        simulation.restart(name);
        simulation.record(`start ${name} for ${clusterId}`);
      },
      async exchange({ name }, change) {
        simulation.restart(name, change.coordinatedBy);
        simulation.record(`${name} → ${describeChange(change)}`);
      },
      async join({ name }, change = {}) {
        simulation.restart(name);
        simulation.record(`${name} joins ${describeChange(change)}`);
      },
      async end({ name }) {
        simulation.end(name, 143);
        simulation.coordination.delete(name);
        simulation.record(`end ${name}`);
      },
    },
  };
  return cluster;
}

function resolverOf(simulation: SimulatedCluster, owner: string): Resolver {
  return {
    damage: (damage) => ({
      on: () =>
        simulation.act('add DNS rule', owner, () => {
          simulation.state.dns[owner] = damage;
        }),
      off: () => simulation.act('remove DNS rule', owner, () => void delete simulation.state.dns[owner]),
    }),
    async lookUp(timeoutMs) {
      const { lookups, delayMs = 0 } = simulation.observed.dns[owner] ?? {};
      // Two search domains come before the right one.
      const neededMs = lookups === 'time-out' ? Infinity : 1 + 3 * delayMs;
      const ms = await sleep(Math.min(neededMs, timeoutMs), Math.min(neededMs, timeoutMs));
      return { outcome: ms < neededMs ? 'timed out' : lookups === 'fail' ? 'failed' : 'answered', ms };
    },
    identifyNetwork: async () => simulation.state.nodes[owner]?.container,
  };
}

const describeChange = ({ coordinatedBy, kafkaVersion, voters }: NodeChange) =>
  coordinatedBy ?? kafkaVersion ?? voters?.map(({ id }) => id).join();

export function adminOf(simulation: SimulatedCluster): Admin {
  const admin = {
    simulation,
    clusterId: async () => 'ABC',
    outOfSync: async () => simulation.outOfSync,
    async topicState(name: string) {
      const alive = simulation.registered(simulation.observed);
      if (alive.length === 0) throw new EnvironmentError('no broker answers');
      const brokers = alive.map((id) => ({ id, server: `127.0.0.1:${id}` }));
      const partitions = simulation.observed.partitions.map(({ leader, leaderEpoch, ...life }, partition) => {
        const isMoving = performance.now() < life.moving.until;
        const replicas = [...life.replicas, ...(isMoving ? life.moving.others : [])];
        const inSync = (id: number) => alive.includes(id) && (!isMoving || id === leader);
        return { partition, leader, leaderEpoch, replicas, isr: replicas.filter(inSync) };
      });
      return { topicId: name, brokers, partitions: name === topic ? partitions : [] };
    },
  };
  return admin as unknown as Admin;
}

/** Carries the simulation to the mocked client modules. */
function clientAccessOf(simulation: SimulatedCluster): Access & { simulation: SimulatedCluster } {
  const login: Login = { mechanism: 'SCRAM-SHA-512', username: 'application', password: 'first' };
  return { simulation, bootstrapServers: ['broker:1'], login };
}

export function getSimulation(owner: object): SimulatedCluster {
  return (owner as { simulation: SimulatedCluster }).simulation;
}

const entry = (name: string, hex: string): FileEntry => ({
  header: { name } as FileEntry['header'],
  content: Buffer.from(hex, 'hex'),
});

const spaceOf = (isFull: boolean) => ({
  sizeBytes: 1_000,
  freeBytes: isFull ? 0 : 900,
  writeError: isFull ? 'no space left on device' : '',
});

function proxiesOf(simulation: SimulatedCluster): Parameters<typeof controlLinks>[0] {
  return {
    readToxic: () => Promise.reject(new Error('requests are tested against Toxiproxy itself')),
    switchOff: (link: string, by: string) =>
      simulation.act('switch off', link, () => {
        simulation.offBy.set(link, (simulation.offBy.get(link) ?? new Set()).add(by));
        simulation.link(link).on = false;
      }),
    switchOn: (link: string, by: string) =>
      simulation.act('switch on', link, () => {
        simulation.offBy.get(link)?.delete(by);
        simulation.link(link).on = !simulation.offBy.get(link)?.size;
      }),
    addToxic: (link, toxic) =>
      simulation.act(`add ${toxic.type}`, link, () => {
        // It only reads the responses, and stays on its link.
        if (toxic.name === answersToxic) return;
        simulation.link(link).toxics.push(toxic as unknown as LinkState['toxics'][number]);
      }),
    removeToxic: (link: string, name: string) =>
      simulation.act('remove toxic', link, () => {
        simulation.link(link).toxics = simulation.link(link).toxics.filter((toxic) => toxic.name !== name);
      }),
    async damaged() {
      const found = Object.entries(simulation.observed.links).map(
        ([name, { on, toxics }]): [string, string] => [
          name,
          [...(on ? [] : ['off']), ...toxics.map(({ type }) => type)].join(', '),
        ],
      );
      return new Map(found.filter(([, wrong]) => wrong !== ''));
    },
  };
}

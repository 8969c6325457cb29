/**
 * A whole run in memory, in simulated time. The loop, the probe, the faults, the history and its evaluation
 * are real. Whatever opens a socket or starts a process is replaced, and writes a line into `trace`. Import
 * this file first.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import { pushExporterMetrics } from '../../src/features/alerts/run/exporter-metrics.ts';
import type { Prometheus } from '../../src/features/alerts/run/prometheus.ts';
import { readAlerts } from '../../src/features/alerts/run/read-alerts.ts';
import { readMetrics } from '../../src/features/alerts/run/read-metrics.ts';
import { startHealthCheck } from '../../src/features/service/run/health-check.ts';
import { startService } from '../../src/features/service/run/service.ts';
import { removeClientFiles } from '../../src/kafka/access/client-files.ts';
import { openAdmin } from '../../src/kafka/requests/admin.ts';
import { activeController, coordinator, reassign } from '../../src/kafka/requests/administration.ts';
import type { Producer } from '../../src/kafka/requests/attempt.ts';
import type { BrokerConnections } from '../../src/kafka/requests/broker-connections.ts';
import { describeConfig } from '../../src/kafka/requests/configuration.ts';
import { endOffsets, readAll, readReplicas } from '../../src/kafka/requests/final-reader.ts';
import { isCoordinated } from '../../src/kafka/requests/group-offsets.ts';
import { rawProducer } from '../../src/kafka/requests/raw-producer.ts';
import { rawReader } from '../../src/kafka/requests/raw-reader.ts';
import { fetchMinIsr } from '../../src/kafka/requests/topic-limits.ts';
import { startAdminProbe } from '../../src/kafka/workloads/admin-probe.ts';
import { type RunningConsumer, startConsumer } from '../../src/kafka/workloads/consumer.ts';
import { startNewClients } from '../../src/kafka/workloads/new-clients.ts';
import { startObservers } from '../../src/kafka/workloads/observers/index.ts';
import { startTransactions } from '../../src/kafka/workloads/transactions.ts';
import type { Cluster } from '../../src/model/cluster/cluster.ts';
import type { Driver } from '../../src/model/cluster/driver.ts';
import { defaultSizes } from '../../src/model/cluster/mode.ts';
import type { ClusterState, Partition } from '../../src/model/cluster/partitions.ts';
import type { RunClock } from '../../src/model/history/clock.ts';
import type { Entry, Event } from '../../src/model/history/entry.ts';
import { openJournal } from '../../src/model/history/journal.ts';
import { type ExperimentInput, parseExperiment } from '../../src/runner/experiment/experiment.ts';
import { startReader, startWriter } from '../../src/runner/participants/application.ts';
import { type RunPlan, type RunReporter, runExperiment } from '../../src/runner/run.ts';
import { SimulatedCluster, topic } from '../faults/simulated-cluster.ts';
import { adminOf, clusterOf } from '../faults/simulated-driver.ts';

vi.mock('../../src/model/history/journal.ts', async (importActual) => ({
  ...(await importActual<object>()),
  openJournal: vi.fn(),
}));
vi.mock('../../src/kafka/requests/admin.ts');
vi.mock('../../src/kafka/requests/administration.ts');
vi.mock('../../src/kafka/requests/configuration.ts');
vi.mock('../../src/kafka/requests/final-reader.ts');
vi.mock('../../src/kafka/requests/group-offsets.ts');
vi.mock('../../src/kafka/requests/raw-producer.ts');
vi.mock('../../src/kafka/requests/raw-reader.ts');
vi.mock('../../src/kafka/requests/topic-limits.ts');
vi.mock('../../src/features/alerts/run/exporter-metrics.ts');
vi.mock('../../src/features/alerts/run/read-alerts.ts');
vi.mock('../../src/features/alerts/run/read-metrics.ts');
vi.mock('../../src/kafka/workloads/admin-probe.ts');
vi.mock('../../src/features/service/run/health-check.ts');
vi.mock('../../src/runner/participants/application.ts');
vi.mock('../../src/kafka/workloads/consumer.ts', { spy: true });
vi.mock('../../src/kafka/workloads/new-clients.ts');
vi.mock('../../src/kafka/workloads/observers/index.ts');
vi.mock('../../src/features/service/run/service.ts');
vi.mock('../../src/kafka/workloads/transactions.ts');
vi.mock('../../src/runner/participants/second-reader.ts');
// The staged cluster has only the test topic.
vi.mock('../../src/runner/participants/past.ts', () => ({ past: { start: async () => {} } }));

function createGate(): ReturnType<RunningConsumer['getGate']> {
  let connections = 1;
  return {
    close: async () => connections--,
    open: async () => void connections++,
    connections: () => connections,
    refused: () => 1,
  } as ReturnType<RunningConsumer['getGate']>;
}

/** Every participant that an experiment can ask for. */
export const everybody = {
  applications: [{ client: 'platformatic' }],
  transactions: {},
  administer: {},
  newClients: {},
  serviceHealth: { health: 'http://app.invalid/' },
  service: { input: 'in', output: 'out' },
};

/** How long each client takes to start. */
const startMs = 100;

/** A hook for a step that fails. */
export const fail = (): never => {
  throw new Error('broken on purpose');
};

export type Stage = ReturnType<typeof stageRun>;

/** By default, the experiment freezes the leader of partition 0, which is the group coordinator at first. */
export function stageRun(input: Partial<ExperimentInput> = {}) {
  vi.useFakeTimers({ fakeNodeBuiltins: true });
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-run-'));
  onTestFinished(() => {
    vi.useRealTimers();
    vi.clearAllMocks();
    rmSync(folder, { recursive: true });
  });
  const script = createScript();
  const { note, step, start } = script;
  const world = new SimulatedCluster('kraft');
  world.onOperation = note;
  /** What tests change while the run goes on. `silent` has the names of clients that get no responses. */
  const state = {
    silent: new Set<string>(),
    hasCaughtUp: true,
    neighbours: [] as string[],
    shown: 0,
    otherPartitions: [] as Partition[],
  };
  const events: Event[] = [];
  replaceKafka(script, world, state);
  replaceWorkloads(script, state);
  traceJournal(script, events);

  const helpers: { fail(what: string): void } = { fail() {} };
  const cluster: Cluster = {
    ...clusterOf(world),
    helpers: {
      async watch(fail) {
        helpers.fail = fail;
        return { [Symbol.dispose]: script.open('helper watch') };
      },
    },
  };
  // A kept cluster leaves its credentials.
  onTestFinished(() => removeClientFiles(cluster.id));
  const release = vi.fn<Cluster['release']>();
  const driver: Driver = {
    kafkaVersion: cluster.kafkaVersion,
    async provide() {
      const { stop } = await start('cluster');
      release.mockImplementation(stop);
      return { ...cluster, release };
    },
    findOtherClusters: () => step('look for other clusters').then(() => state.neighbours),
    provideProgram: async () => ({ command: [], containers: undefined }),
    addVersion: async () => {},
    readSettings: async () => undefined as never,
    writeComposeFile: () => 'services: {}',
  };
  const reporter: RunReporter = {
    say: (line) => note(`say: ${line}`),
    progress: (line) => note(`progress: ${line}`),
    happened: vi.fn(),
    show: () => void state.shown++,
  };
  const experiment = parseExperiment(
    {
      name: 'staged',
      shows: 'The loop.',
      topic: { partitions: 3 },
      steadyMs: 500,
      recoveryMs: 700,
      healAtMostMs: 5_000,
      method: [
        { do: 'inject', fault: 'pause', target: { leaderOf: 0 } },
        { do: 'wait', durationMs: 300 },
      ],
      expectations: [{ name: 'writes work', measure: 'produce.longestMs', atMost: 60_000 }],
      ...input,
      workload: { intervalMs: 200, ...input.workload },
    },
    'the test',
  );
  const plan: RunPlan = { experiment, mode: 'kraft', sizes: defaultSizes, settings: {}, seed: 1, folder };
  const interruption = new AbortController();
  return {
    ...script,
    ...{ world, state, events, helpers, cluster, driver, release, reporter, plan, interruption },
    /** Gives the cluster a Prometheus and a zone with clients. */
    addAbilities() {
      cluster.zones = new Map([['a', { bootstrapServers: ['zone-a:1'] }]]);
      cluster.prometheus = {
        start: () => step('start Prometheus').then(() => sleep(startMs, {} as Prometheus)),
      };
    },
    run: (more: Partial<RunPlan> = {}) =>
      passTime(runExperiment(driver, { ...plan, ...more }, reporter, interruption.signal)),
  };
}

export async function passTime<T>(work: Promise<T>): Promise<T> {
  let isSettled = false;
  void Promise.allSettled([work]).then(() => {
    isSettled = true;
  });
  while (!isSettled) await vi.advanceTimersByTimeAsync(100);
  return await work;
}

type Script = ReturnType<typeof createScript>;

function createScript() {
  const trace: string[] = [];
  const times = new Map<string, number>();
  const hooks = new Map<string, () => unknown>();
  /** What was started and not stopped. */
  const running: string[] = [];
  const note = (line: string) => {
    trace.push(line);
    if (!times.has(line)) times.set(line, performance.now());
    return hooks.get(line)?.();
  };
  const step = async (line: string) => void (await note(line));
  const open = (name: string) => {
    running.push(name);
    return () => {
      if (running.includes(name)) running.splice(running.indexOf(name), 1);
      return note(`stop ${name}`);
    };
  };
  return {
    ...{ trace, running, note, step, open },
    async start(name: string) {
      await step(`start ${name}`);
      await sleep(startMs);
      const stop = open(name);
      return { stop: async () => void (await stop()) };
    },
    /** Calls `hook` when this line enters the trace. What it throws is the error of that step. */
    at: (line: string, hook: () => unknown) => void hooks.set(line, hook),
    /** The simulated time between two lines of the trace, in ms. */
    between: (first: string, second: string) => times.get(second)! - times.get(first)!,
  };
}

function replaceKafka(
  { step, start, open }: Script,
  world: SimulatedCluster,
  state: { silent: Set<string>; otherPartitions: Partition[] },
) {
  const { silent } = state;
  const fetchClusterState = async (): Promise<ClusterState> => ({
    brokers: new Map([1, 2, 3].map((id) => [id, `broker-${id}`])),
    partitions: new Map(state.otherPartitions.map((each) => [each.name, each])),
  });
  // No broker lists its log directories.
  const connections = { sendToAny: fetchClusterState, send: async () => ({ results: [] }) };
  vi.mocked(openAdmin).mockImplementation(() => {
    const admin = adminOf(world);
    const stop = open('admin');
    const close = async () => void stop();
    return {
      ...admin,
      connections: connections as unknown as BrokerConnections,
      createTopic: () => step('create the topic'),
      topicState: () => admin.topicState(topic),
      close,
      [Symbol.asyncDispose]: close,
    };
  });
  vi.mocked(isCoordinated).mockImplementation(() => step('find the coordinator').then(() => true));
  vi.mocked(describeConfig).mockResolvedValue(new Map());
  vi.mocked(fetchMinIsr).mockImplementation(async (_, [name]) => {
    await step('read min.insync.replicas');
    return new Map([[name!, 2]]);
  });
  vi.mocked(activeController).mockResolvedValue(world.topology.nodes.find(isController)!.id);
  vi.mocked(coordinator).mockResolvedValue(1);
  vi.mocked(reassign).mockImplementation(async (_admin, _topic, partition, replicas) => {
    await step('move the leader');
    world.setLeader(partition, replicas![0]!);
  });
  const log: LogRecord[] = [];
  const connect = async ({ clientId }: { clientId: string }): Promise<Producer> => {
    const name = clientId.replace('kafka-chaos-', '');
    const { stop } = await start(name);
    const send: Producer['send'] = async (partition, value) => {
      if (silent.has(name)) return { outcome: 'fail', error: { name: 'NOT_LEADER_OR_FOLLOWER' } };
      const offset = log.length;
      if (name === 'probe') log.push({ partition, offset, value, leaderEpoch: 0 } as LogRecord);
      return { outcome: 'ok', offset };
    };
    return { send, close: stop };
  };
  vi.mocked(rawProducer).mockImplementation(connect);
  vi.mocked(rawReader).mockImplementation(connect);
  vi.mocked(endOffsets).mockImplementation(() => step('find the end offsets').then(() => new Map()));
  vi.mocked(readAll).mockImplementation(async (_admin, _topic, onRecord) => {
    await step('read the leaders');
    for (const record of log) onRecord(record);
    return [];
  });
  vi.mocked(readReplicas).mockImplementation(() => step('read the replicas').then(() => []));
}

const isController = ({ roles }: { roles: readonly string[] }) => roles.includes('controller');

function replaceWorkloads(
  { note, step, start, open }: Script,
  state: { silent: Set<string>; hasCaughtUp: boolean },
) {
  const startAtOnce = (name: string) => {
    note(`start ${name}`);
    const stop = open(name);
    return { stop: async () => void stop() };
  };
  const startGroup = async (name: string, clock: RunClock) => {
    const { stop } = await start(name);
    let stopping: Promise<void> | undefined;
    return {
      process: name,
      lastDeliveryNs: clock.now,
      hasExited: () => false,
      kill: async () => {},
      restart: () => {},
      hasReached: () => state.hasCaughtUp,
      stop: () => (stopping ??= stop()),
    };
  };
  /** Records a successful operation twice per second, unless the client is silent. */
  const startBusy = async (process: string, kind: 'produce' | 'call', clock: RunClock, record: Recorder) => {
    const { stop } = await start(process);
    const timer = setInterval(() => {
      const now = clock.now();
      const times = { scheduledNs: now, invokedNs: now, completedNs: now };
      if (!state.silent.has(process))
        record({ type: 'operation', kind, process, partition: 0, value: `${now}`, outcome: 'ok', ...times });
    }, 500);
    return {
      stop() {
        clearInterval(timer);
        return stop();
      },
    };
  };
  vi.mocked(startObservers).mockImplementation(() => ({
    [Symbol.asyncDispose]: startAtOnce('observers').stop,
  }));
  vi.mocked(startConsumer).mockImplementation(async (clock) => {
    const gate = createGate();
    return { ...(await startGroup('consumer', clock)), getGate: () => gate };
  });
  vi.mocked(startWriter).mockImplementation((clock, { library, record }) =>
    startBusy(`${library.name}-0`, 'produce', clock, record),
  );
  vi.mocked(startReader).mockImplementation((clock, { library }) =>
    startGroup(`${library.name} group`, clock),
  );
  vi.mocked(startTransactions).mockImplementation(() => start('transactions'));
  vi.mocked(startAdminProbe).mockImplementation(() => startAtOnce('admin probe'));
  vi.mocked(startNewClients).mockImplementation(() => startAtOnce('new clients'));
  vi.mocked(startHealthCheck).mockImplementation((clock, { record }) =>
    startBusy('app', 'call', clock, record),
  );
  vi.mocked(startService).mockImplementation(async () => ({
    input: [],
    output: [],
    topics: {} as never,
    startMs: 0,
    untilDelivered: async () => {},
    scaleInputs: async () => {},
    sendOddInput: async () => undefined,
    addInstance: async () => ({ obstacle: 'it is staged' }),
    getBatchMs: () => 0,
    isIdle: () => false,
    skipSteps() {},
    untilFlowingOrEnded: async () => true,
    rate: 20,
    listMembersBeforeFault: () => [],
    hasOutput: async () => false,
    prepareForFault: async () => {},
    reportLateDuplicates: async () => true,
    canContinue: () => false,
    continueIn: async () => {},
    group: undefined,
    instances: [],
    join: async () => {},
    canSignal: async () => true,
    untilFlowing: () => step('wait for output').then(() => true),
    finish: () => step('finish the service'),
    [Symbol.asyncDispose]: (await start('service')).stop,
  }));
  vi.mocked(pushExporterMetrics).mockImplementation(async (_prometheus, _consumption, signal) =>
    signal.addEventListener('abort', open('exporter')),
  );
  vi.mocked(readAlerts).mockImplementation(() => step('read the alerts').then(() => []) as never);
  vi.mocked(readMetrics).mockResolvedValue([] as never);
}

type LogRecord = Parameters<Parameters<typeof readAll>[2]>[0];
type Recorder = (entry: Entry) => void;

const { openJournal: openRealJournal } = await vi.importActual<{ openJournal: typeof openJournal }>(
  '../../src/model/history/journal.ts',
);

function traceJournal({ note, open }: Script, events: Event[]) {
  vi.mocked(openJournal).mockImplementation((path) => {
    const journal = openRealJournal(path);
    const stop = open('journal');
    return {
      begin(about) {
        note('begin the history');
        journal.begin(about);
      },
      append(entry) {
        journal.append(entry);
        if (entry.type !== 'event') return;
        events.push(entry);
        const detail = 'name' in entry ? entry.name : 'what' in entry && entry.what;
        note(detail ? `${entry.kind}: ${detail}` : entry.kind);
      },
      flush: journal.flush,
      finish() {
        note('finish the history');
        return journal.finish();
      },
      close() {
        journal.close();
        stop();
      },
    };
  });
}

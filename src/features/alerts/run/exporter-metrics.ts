/**
 * The metrics of kafka_exporter, which most teams run beside their cluster: the lag of consumers, and the
 * replicas of each partition. Prometheus gets the same numbers under the same names.
 */
import { sum } from 'd3-array';
import type { Timeseries } from 'prometheus-remote-write';
import type { Admin, TopicState } from '../../../kafka/requests/admin.ts';
import { countMembers, fetchOffsets, findCoordinator } from '../../../kafka/requests/group-offsets.ts';
import { fetchEndOffset, findServer } from '../../../kafka/requests/log-requests.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { Prometheus } from './prometheus.ts';

const everyMs = 5_000;
/** The default of kafka_exporter's option `refresh.metadata`. */
const refreshMetadataMs = 30_000;

interface Consumption {
  admin: Admin;
  topic: string;
  group: string;
}

/** Sends the metrics to Prometheus every 5 s, until `signal` aborts. */
export async function pushExporterMetrics(
  { address, clock }: Pick<Prometheus, 'address' | 'clock'>,
  consumption: Consumption,
  signal: AbortSignal,
): Promise<void> {
  // Only a run with alerts waits for the Protobuf library.
  const { pushTimeseries } = await import('prometheus-remote-write');
  const readMetrics = createExporter(consumption);
  while (!signal.aborted) {
    // During an outage, an exporter has no numbers either.
    await readMetrics()
      .then((metrics) => addTimestamp(metrics, Date.now() + clock.getAheadMs()))
      .then((metrics) => pushTimeseries(metrics, { url: `${address}/write`, fetch: send }))
      .catch(() => {});
    await pause(everyMs, signal);
  }
}

const addTimestamp = (metrics: Timeseries[], timestamp: number): Timeseries[] =>
  metrics.map(({ labels, samples }) => ({
    labels,
    samples: samples.map(({ value }) => ({ value, timestamp })),
  }));

/** The package has its own type of `fetch`. */
const send = (url: string, request: object = {}) => fetch(url, request);

const createMetric = (name: string, value: number, labels: Record<string, string> = {}): Timeseries => ({
  labels: { __name__: name, job: 'kafka-exporter', ...labels },
  samples: [{ value }],
});

/**
 * Reads all metrics when and as kafka_exporter does: its metadata can be 30 s old, unless a partition has no
 * leader that answers. So a dead follower is noticed late.
 */
export function createExporter({ admin, topic, group }: Consumption): () => Promise<Timeseries[]> {
  let state: TopicState = { topicId: '', brokers: [], partitions: [] };
  let refreshAtMs = 0;

  const refresh = async () => {
    state = await admin.topicState(topic);
    refreshAtMs = performance.now() + refreshMetadataMs;
  };
  const readEnds = async () => {
    const ends = state.partitions.map(async ({ partition, leader }) => {
      const server = findServer(state, leader);
      if (server === undefined) return [];
      const end = await fetchEndOffset(admin, { server, topic, partition }, 'read_uncommitted');
      return [[partition, end] as const];
    });
    return new Map((await Promise.all(ends.map((end) => end.catch(() => [])))).flat());
  };
  return async () => {
    // Without an answer, the old metadata stays.
    if (performance.now() >= refreshAtMs) await refresh().catch(() => {});
    let ends = await readEnds();
    if (ends.size < state.partitions.length) {
      await refresh().catch(() => {});
      ends = await readEnds();
    }
    return [
      ...describeTopic(topic, state, ends),
      ...(await readGroup(admin, topic, group, ends).catch(() => [])),
    ];
  };
}

function describeTopic(
  topic: string,
  { brokers, partitions }: TopicState,
  ends: ReadonlyMap<number, number>,
): Timeseries[] {
  return [
    createMetric('kafka_brokers', brokers.length),
    createMetric('kafka_topic_partitions', partitions.length, { topic }),
    ...partitions.flatMap(({ partition, leader, replicas, isr }) => {
      const metric = (name: string, value: number) =>
        createMetric(`kafka_topic_partition_${name}`, value, { topic, partition: `${partition}` });
      const end = ends.get(partition);
      return [
        ...(leader === null ? [] : [metric('leader', leader)]),
        ...(end === undefined ? [] : [metric('current_offset', end)]),
        metric('leader_is_preferred', Number(leader === replicas[0])),
        metric('replicas', replicas.length),
        metric('in_sync_replica', isr.length),
        metric('under_replicated_partition', Number(isr.length < replicas.length)),
      ];
    }),
  ];
}

async function readGroup(
  admin: Admin,
  topic: string,
  group: string,
  ends: ReadonlyMap<number, number>,
): Promise<Timeseries[]> {
  const { server } = await findCoordinator(admin.connections, 'group', group);
  const [members, committed] = await admin.connections.send(server, async (connection) => [
    await countMembers(connection, group),
    await fetchOffsets(connection, group, topic),
  ]);
  const lags = committed.flatMap(({ partition, offset }) => {
    const end = ends.get(partition);
    // The offset is newer than the end.
    return end === undefined ? [] : [{ partition, lag: Math.max(0, end - offset) }];
  });
  const metric = (name: string, value: number, labels: Record<string, string> = { topic }) =>
    createMetric(`kafka_consumergroup_${name}`, value, { consumergroup: group, ...labels });
  return [
    metric('members', members, {}),
    ...committed.map(({ partition, offset }) =>
      metric('current_offset', offset, { topic, partition: `${partition}` }),
    ),
    ...lags.map(({ partition, lag }) => metric('lag', lag, { topic, partition: `${partition}` })),
    metric('current_offset_sum', sum(committed.map(({ offset }) => offset))),
    metric('lag_sum', sum(lags.map(({ lag }) => lag))),
  ];
}

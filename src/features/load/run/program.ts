/**
 * The load generator. It is a process of its own, so that it cannot delay the probe. messages.ts has its
 * input and output.
 */

import { performance } from 'node:perf_hooks';
import { createInterface } from 'node:readline';
import { sum } from 'd3-array';
import { loadDeferred } from '../../../base/defer.ts';
import { version } from '../../../base/version.ts';
import { takeUsage } from '../../../kafka/requests/budget/broker-budget.ts';
import { createBatchEncoder } from '../../../kafka/requests/raw-produce.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { TokenLogin } from '../../../model/cluster/token-login.ts';
import { consume } from './consumer.ts';
import { countConnections, shareMetadata } from './leader-client.ts';
import type { LoadTask, Notice, Order } from './messages.ts';
import { createPace } from './pace.ts';
import { LoadProducer, type WriteCounts } from './producer.ts';

const reportEveryMs = 1_000;
/**
 * A pod does not notice that its connection to kafka-chaos is dead. The first line can take as long as the
 * start of the other pods.
 */
const silenceMs = { first: 300_000, later: 20_000 };
/** With many partitions, each is written less often: requests cost the brokers more than bytes do. */
const getIntervalMs = (partitions: number) => Math.max(200, partitions * 10);

const tell = (notice: Notice) => process.stdout.write(`${JSON.stringify(notice)}\n`);
let awaitedToken: PromiseWithResolvers<string> | undefined;

function getAccess({ access, tokenExtensions: extensions }: LoadTask): Access {
  if (extensions === undefined) return access;
  const getToken = () => {
    if (awaitedToken === undefined) tell({ is: 'needs-token' });
    awaitedToken ??= Promise.withResolvers();
    return awaitedToken.promise;
  };
  // Connections use nothing else of a login.
  return { ...access, tokenLogin: { getToken, extensions } as TokenLogin };
}

function createLoad(task: LoadTask) {
  const { partitions, ownPartitions, recordBytes } = task;
  if (task.version !== version)
    throw new Error(`it is of version ${version}, but kafka-chaos is ${task.version}`);
  const connect = shareMetadata(getAccess(task), task);
  const encoder = createBatchEncoder(recordBytes);
  const counts: WriteCounts = { records: 0, lostRecords: 0, latencies: [] };
  let errors: Record<string, number> = {};
  const countError = (name: string) => {
    errors[name] = (errors[name] ?? 0) + 1;
  };
  const producers = ownPartitions.map(
    (partition) => new LoadProducer(connect('producer', partition, countError), encoder, counts),
  );
  /** For each consumer, its position in each partition. */
  let positions: { offset: number }[][] = [];
  let isRunning = false;
  let reportedMs = performance.now();
  let utilization = performance.eventLoopUtilization();

  const getLag = (own: readonly { offset: number }[]) =>
    sum(own.map(({ offset }, index) => Math.max(0, producers[index]!.endOffset - offset)));
  const report = () => {
    const nowMs = performance.now();
    const backlogs = producers.map((each) => each.describeBacklog(nowMs));
    const totals = {
      forMs: Math.round(nowMs - reportedMs),
      writtenBytes: counts.records * recordBytes,
      lostRecords: counts.lostRecords,
      latencies: counts.latencies,
      errors,
      backlogBytes: sum(backlogs.map(({ records }) => records)) * recordBytes,
      waitMs: Math.round(Math.max(...backlogs.map(({ waitMs }) => waitMs))),
      silentMs: Math.round(Math.max(...backlogs.map(({ silentMs }) => silentMs))),
      lagBytes: Math.max(0, ...positions.map(getLag)) * recordBytes,
      generatorBusy: Number(performance.eventLoopUtilization(utilization).utilization.toFixed(2)),
    };
    tell({ is: 'totals', totals });
    Object.assign(counts, { records: 0, lostRecords: 0, latencies: [] });
    [errors, reportedMs, utilization] = [{}, nowMs, performance.eventLoopUtilization()];
  };

  return {
    async fill() {
      const records = Math.ceil(task.dataBytes / recordBytes / partitions);
      const tellProgress = (isDone: boolean) =>
        tell({ is: 'filling', bytes: counts.records * recordBytes, isDone });
      const progress = setInterval(tellProgress, reportEveryMs, false);
      await Promise.all(producers.map((each) => each.fill(records)));
      clearInterval(progress);
      tellProgress(true);
      counts.records = 0;
    },
    run() {
      isRunning = true;
      reportedMs = performance.now();
      setInterval(report, reportEveryMs);
      const intervalMs = getIntervalMs(partitions);
      const recordsPerSecond = task.bytesPerSecond / recordBytes / partitions;
      positions = Array.from({ length: task.consumers }, () =>
        producers.map(({ endOffset }) => ({ offset: endOffset })),
      );
      const sharers = Math.ceil((task.consumers * ownPartitions.length) / countConnections(task, 'consumer'));
      for (const [index, partition] of ownPartitions.entries()) {
        // The partitions take turns, so that the brokers get an even stream.
        const startMs = reportedMs + (intervalMs * partition) / partitions;
        void producers[index]!.run(createPace(startMs, recordsPerSecond, intervalMs));
        for (const own of positions)
          void consume(
            connect('consumer', partition, (name) => countError(`FETCH_${name}`)),
            own[index]!,
            sharers,
          );
      }
    },
    end() {
      if (!isRunning) return;
      for (const each of producers) each.giveUp(performance.now());
      report();
      tell({ is: 'usage', usage: takeUsage() });
    },
  };
}

// Ctrl-C reaches the whole process group, but kafka-chaos decides when the load ends.
process.on('SIGINT', () => {});
process.stdout.on('error', () => process.exit());
process.on('uncaughtException', ({ message }) => {
  console.error(message);
  process.exit(1);
});
loadDeferred();
let load: ReturnType<typeof createLoad> | undefined;
let silence = setTimeout(process.exit, silenceMs.first);
for await (const line of createInterface({ input: process.stdin })) {
  clearTimeout(silence);
  silence = setTimeout(process.exit, silenceMs.later);
  const order: Order = JSON.parse(line);
  if (order.do === 'end') break;
  if (order.do === 'run') load!.run();
  if (order.do === 'fill') {
    load = createLoad(order.task);
    void load.fill();
  }
  if (order.do === 'use-token') {
    if (order.token === null) awaitedToken?.reject(new Error('there is no valid token'));
    else awaitedToken?.resolve(order.token);
    awaitedToken = undefined;
  }
}
load?.end();
process.stdout.write('', () => process.exit());

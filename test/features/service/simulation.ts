/** A service with topics in memory and a simulated clock. The test file mocks the modules. */
import { vi } from 'vitest';
import { checkService } from '../../../src/features/service/measure/index.ts';
import type { OddRecordKind } from '../../../src/features/service/odd-records.ts';
import type { ServiceRecord } from '../../../src/features/service/run/records.ts';
import { sendHttp } from '../../../src/features/service/run/send-http.ts';
import { startService } from '../../../src/features/service/run/service.ts';
import type { ServiceOptions } from '../../../src/features/service/run/service-options.ts';
import { openTopic } from '../../../src/features/service/run/topics.ts';
import { followTopic } from '../../../src/kafka/requests/follow-topic.ts';
import { openKeyedProducer } from '../../../src/kafka/requests/keyed-producer.ts';
import type { RawRecord } from '../../../src/kafka/requests/record-batches.ts';
import type { WireClient } from '../../../src/model/cluster/wire.ts';

export interface World {
  /** Whether the fault has happened. */
  isChanged: boolean;
  /** An open transaction in this topic hides all later records from readers of committed records. */
  blocked?: 'in' | 'out';
  /** Kafka's error for all further inputs. */
  refusal?: string;
  /** What the fault writes to the input topic. */
  oddity?: OddRecordKind;
  /** What the proxy sees of the service's clients. Without them, the cluster has no proxy. */
  clients?: WireClient[];
  write(output: Partial<ServiceRecord>, afterMs?: number, topic?: string): void;
}
export type Application = (input: ServiceRecord & RawRecord, world: World) => void;

export async function passTime<T>(work: Promise<T>): Promise<T> {
  let isSettled = false;
  const settled = Promise.allSettled([work]).then(() => {
    isSettled = true;
  });
  while (!isSettled) await vi.advanceTimersByTimeAsync(1_000);
  await settled;
  return await work;
}

/** The history of one run, and what it has said. */
export function createRun(clients?: readonly WireClient[]) {
  const events = clients?.map((client) => ({ kind: 'wire-client', ...client }));
  const wire = events && { take: async () => ({ nowNs: 0, events: events.splice(0) }) };
  const checker = checkService();
  const said: string[] = [];
  const interruption = new AbortController();
  const beganMs = performance.now();
  const scene = {
    cluster: { wire },
    admin: { topicState: async () => ({ partitions: [{}] }) },
    clock: { now: () => (performance.now() - beganMs) * 1e6 },
    record: checker.add,
    say: (line: string) => said.push(line),
    signal: interruption.signal,
  };
  return { checker, said, interruption, scene: scene as never };
}

export async function simulate(
  application: Application,
  options: Partial<ServiceOptions> = {},
  start: Partial<World> = {},
) {
  const logs: Record<string, RawRecord[]> = { in: [], out: [], audit: [], dead: [] };
  const hiddenFrom: Record<string, number> = {};
  const append = (topic: string, record: Partial<ServiceRecord>) => {
    const offset = logs[topic]!.length;
    if (world.blocked === topic) hiddenFrom[topic] ??= offset;
    const raw = { key: Buffer.of(), value: Buffer.of(), headers: {}, ...record, offset };
    logs[topic]!.push(raw);
    return raw;
  };
  const followers: Record<string, (record: RawRecord, partition: number) => void> = {};
  const world: World = {
    isChanged: false,
    ...start,
    write: (output, afterMs = 10, topic = 'out') =>
      setTimeout(() => {
        const raw = append(topic, output);
        if (world.blocked !== 'out') followers[topic]!(raw, 0);
      }, afterMs),
  };
  vi.mocked(openTopic).mockImplementation(async (_, name) => ({
    name,
    firstOffsets: new Map([[0, 0]]),
    findEnds: async () => new Map([[0, logs[name]!.length]]),
    async read(isolation, onRecord) {
      const end = isolation === 'read_committed' ? hiddenFrom[name] : undefined;
      for (const record of logs[name]!.slice(0, end)) onRecord(record, 0);
    },
  }));
  vi.mocked(followTopic).mockImplementation(async ({ topic }, _offsets, onRecord) => {
    followers[topic] = onRecord;
    return { hasReached: () => world.blocked !== 'out', include() {}, async stop() {} };
  });
  vi.mocked(openKeyedProducer).mockResolvedValue({
    choosePartition: () => 0,
    async send({ key = Buffer.of(), value = Buffer.of(), headers }) {
      if (world.refusal !== undefined) return { outcome: 'fail', error: { name: world.refusal } };
      const input = append('in', { key, value, headers });
      if (world.blocked !== 'in') application(input, world);
      return { outcome: 'ok', offset: input.offset };
    },
    async close() {},
  });
  vi.mocked(sendHttp).mockImplementation(async (_, { body }) => {
    const input = append('in', { value: Buffer.from(body) });
    application(input, world);
    // Every second answer comes after the output.
    if (options.returnedId && input.offset % 2 === 0)
      await new Promise((resolve) => setTimeout(resolve, 200));
    return { status: 200, isOk: true, body: JSON.stringify({ id: input.offset }) };
  });

  const defaults = { input: ['in'], output: 'out', instances: 1, record: '{"id":"{id}"}', rate: 20 };
  const rules = { expect: 'exactly-once', anyOrder: true, abortedInput: false, patienceMs: 120_000 } as const;
  const run = createRun(world.clients);
  // Like a built-in service, it opens no connections that would need a guard.
  const service = await passTime(
    startService(run.scene, { known: 'simulated', ...defaults, ...rules, ...options }),
  );
  return { ...run, service, world };
}

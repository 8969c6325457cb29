/** Runs in the guest, and executes the calls of the tests. Each call and each result is a line of JSON. */
import { exec } from 'node:child_process';
import { once } from 'node:events';
import { open } from 'node:fs/promises';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import Docker from 'dockerode';
import { type ChaosCluster, type ClusterOptions, startCluster } from 'kafka-chaos';
import { Kafka, logLevel } from 'kafkajs';
import { controlCpus } from '../../../../src/drivers/docker/container-control.ts';
import { readMemoryUse } from '../../../../src/drivers/docker/memory.ts';
import { trackProcessors } from '../../../../src/kafka/workloads/observers/test-machine.ts';
import type { Node } from '../../../../src/model/cluster/topology.ts';
import type { Ended } from '../../follow.ts';

const docker = new Docker();
let cluster: ChaosCluster | undefined;
const readProcessors = trackProcessors();

const calls = {
  shell: (script: string): Promise<Ended> =>
    new Promise((resolve) => {
      const child = exec(script, (_, stdout, stderr) => resolve({ status: child.exitCode, stdout, stderr }));
    }),

  async startCluster(options: ClusterOptions): Promise<void> {
    cluster = await startCluster(options);
    await cluster.createTopic('orders', { partitions: 1 });
  },
  async removeCluster(): Promise<void> {
    await cluster?.[Symbol.asyncDispose]();
    cluster = undefined;
  },
  inject: async (...fault: Parameters<ChaosCluster['inject']>) => (await cluster!.inject(...fault)).evidence,
  heal: async () => await cluster?.heal(),

  /** @returns the values of all records that the topic has afterwards */
  async writeAndRead(value: string): Promise<string[]> {
    const producer = new Kafka({ brokers: cluster!.bootstrapServers, logLevel: logLevel.NOTHING }).producer({
      retry: { retries: 10 },
    });
    await producer.connect();
    await producer.send({ topic: 'orders', messages: [{ value }] }).finally(() => producer.disconnect());
    return (await cluster!.records('orders')).map((record) => record.value);
  },

  /** Counts the attempts to connect whose first packet is lost. TCP repeats that packet after a second. */
  async countLostConnections(host: string, port: number, attempts: number): Promise<number> {
    let lost = 0;
    for (let attempt = 0; attempt < attempts; attempt++) {
      const socket = connect(port, host);
      await once(socket, 'connect', { signal: AbortSignal.timeout(300) }).catch(() => lost++);
      socket.destroy();
    }
    return lost;
  },

  // The package does not export these three readings, so they are bundled from its sources.
  readMemory: (container: string) => readMemoryUse(docker.getContainer(container)),
  readCpuMs: (container: string) => controlCpus(() => docker.getContainer(container)).getUsedMs({} as Node),
  /** The shares since the last call. */
  readProcessors: async () => readProcessors(),
};
export type Calls = typeof calls;

const port = await open('/dev/virtio-ports/agent', 'r+');

async function answer(line: string): Promise<void> {
  const { id, name, args } = JSON.parse(line) as { id: string; name: keyof Calls; args: unknown[] };
  const outcome = await (Reflect.apply(calls[name], calls, args) as Promise<unknown>).then(
    (result) => ({ result }),
    (error: Error) => ({ error: error.message }),
  );
  await port.writeFile(`${JSON.stringify({ id, ...outcome })}\n`);
}

// The input of the port ends whenever no test is connected.
for (;;) {
  const input = port.createReadStream({ autoClose: false });
  for await (const line of createInterface({ input })) void answer(line);
  await sleep(500);
}

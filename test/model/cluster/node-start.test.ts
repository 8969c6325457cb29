import { expect, test } from 'vitest';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { NodeStoppedError, waitUntilServing } from '../../../src/model/cluster/node-start.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';

const { nodes } = createTopology('zk', defaultSizes);
const [zookeeper, broker] = [nodes[0]!, nodes[3]!];
const { signal } = new AbortController();

async function* logOf(...lines: string[]) {
  yield* lines;
}

test.each([
  [broker, '[…] INFO [KafkaServer id=1] started (kafka.server.KafkaServer)'],
  [broker, '[…] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)'],
  [zookeeper, '[…] INFO FOLLOWING - LEADER ELECTION TOOK - 33 MS (org.apache…)'],
])('a node is ready at the line of its version: %o %s', async (node, line) => {
  const seen: string[] = [];
  const onLine = (each: string) => seen.push(each);
  await waitUntilServing(node, () => logOf('[…] INFO starting', line, 'later'), { signal, onLine });
  expect(seen).toEqual(['[…] INFO starting', line]);
});

test('names the last error of a node that stops', async () => {
  const log = () => logOf('[…] ERROR first', '[…] ERROR disk', '[…] INFO bye');
  await expect(waitUntilServing(broker, log, { signal })).rejects.toThrow(
    new NodeStoppedError('broker-1 exited before it was ready; last error in its log: […] ERROR disk'),
  );
});

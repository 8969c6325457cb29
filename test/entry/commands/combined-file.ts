import type { ClusterFile } from '../../../src/drivers/attached/cluster-file.ts';

/**
 * The cluster.yaml of combined nodes.
 * @param control how each node is controlled: its container, or commands
 */
export const combinedFile = (
  nodes: number,
  control: (n: number) => Partial<ClusterFile['nodes'][number]>,
): ClusterFile => ({
  id: 'abc',
  kafka: '3.9.2',
  mode: 'kraft-combined',
  nodes: Array.from({ length: nodes }, (_, i) => ({
    name: `node-${i + 1}`,
    id: i + 1,
    roles: ['broker', 'controller'],
    address: `localhost:${i + 1}9092`,
    ports: { client: 9092, replication: 19092, quorum: 9093 },
    ...control(i + 1),
  })),
});

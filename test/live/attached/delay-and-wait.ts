/** Delays a broker of the compose project, and waits to be killed. */
import { attachCluster } from '../../../src/index.ts';

const cluster = await attachCluster('localhost:29092');
await cluster.inject('latency', { from: 'clients', to: { node: 'node-2' } }, { latencyMs: 200 });
console.log('delayed');
setInterval(() => {}, 1_000);

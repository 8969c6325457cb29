/** The faults that each-fault.test.ts injects, in groups that share a cluster. */

import type { FaultKind } from '../../src/faults/index.ts';
import type { ExperimentInput } from '../../src/runner/experiment/experiment.ts';
import { soonGivenUp } from './soon-given-up.ts';

type Injection = { fault: FaultKind; target?: unknown; with?: object };
type Group = Partial<ExperimentInput> & { name: string; injections: Injection[]; afterHealing?: object[] };

const leader = { leaderOf: 0 };
const toLeader = { from: 'clients', to: leader } as const;

export const groups: Group[] = [
  {
    name: 'links-and-administration',
    settings: { ...soonGivenUp('kraft'), cluster: { logDirectories: '2' } },
    injections: [
      { fault: 'latency', target: toLeader, with: { latencyMs: 200 } },
      { fault: 'bandwidth', target: toLeader, with: { kilobytesPerSecond: 20 } },
      { fault: 'blackhole', target: toLeader },
      { fault: 'reset', target: toLeader },
      { fault: 'slow-close', target: toLeader, with: { delayMs: 1_000 } },
      { fault: 'slice', target: toLeader },
      { fault: 'limit-data', target: toLeader, with: { bytes: 1_000 } },
      { fault: 'forget-idle', with: { idleMs: 1_000 } },
      { fault: 'cut', target: toLeader },
      { fault: 'packet-loss', target: toLeader },
      { fault: 'partition', target: toLeader },
      { fault: 'flap', target: toLeader },
      { fault: 'request', with: { api: 'Produce', do: 'lose-request' } },
      { fault: 'quota' },
      { fault: 'reassign', target: { partition: 0 } },
      { fault: 'reconfigure', with: { topic: { 'min.insync.replicas': '3' } } },
      { fault: 'fail-log-directory', target: { node: 'broker-2' } },
    ],
  },
  {
    name: 'nodes-and-disks',
    afterHealing: [{ do: 'await-in-sync', atMostMs: 60_000 }],
    injections: [
      { fault: 'stop', target: leader },
      { fault: 'elect-preferred', target: { partition: 0 } },
      { fault: 'pause', target: { node: 'broker-1' } },
      { fault: 'disconnect', target: { node: 'broker-1' } },
      { fault: 'dns', target: { node: 'broker-1' } },
      { fault: 'cpu-starve', target: { node: 'broker-1' } },
      { fault: 'slow-disk', target: { node: 'broker-2' } },
      { fault: 'kill', target: { node: 'broker-1' } },
      { fault: 'restart', target: { node: 'broker-1' } },
      { fault: 'out-of-memory', target: { node: 'broker-1' } },
      { fault: 'disk-full', target: { node: 'broker-1' } },
      { fault: 'corrupt', target: { node: 'broker-1' }, with: { file: 'partition' } },
      { fault: 'wipe', target: { node: 'broker-1' } },
      { fault: 'unregister', target: { node: 'broker-1' } },
      { fault: 'lose-metadata', target: 'standby-controller' },
    ],
  },
  {
    name: 'applications',
    workload: { service: { known: 'java-transactions' }, applications: [{ client: 'platformatic' }] },
    injections: [
      { fault: 'cut-consumer' },
      { fault: 'kill-consumer' },
      { fault: 'pause-service' },
      { fault: 'stop-service' },
      { fault: 'kill-service' },
    ],
  },
  {
    name: 'certificates-and-logins',
    settings: { cluster: { security: 'SASL_SSL:SCRAM-SHA-512' } },
    injections: [
      { fault: 'expire-certificate', target: leader },
      { fault: 'wrong-certificate', target: leader },
      { fault: 'revoke-access' },
      { fault: 'revoke-login' },
    ],
  },
  {
    name: 'storage',
    injections: [{ fault: 'reformat' }],
    expectations: [
      { name: 'acknowledged records are lost', measure: 'safety.lost', atLeast: 1 },
      { name: 'no acknowledged record is left', measure: 'safety.kept', equals: 0 },
    ],
  },
  {
    name: 'a-past',
    workload: { past: {} },
    injections: [
      { fault: 'administer', with: { operation: 'add-partition' } },
      { fault: 'open-transaction' },
    ],
  },
];

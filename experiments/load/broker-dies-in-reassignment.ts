import { defineExperiment, intact } from 'kafka-chaos';
import reassignment from './reassignment-under-load.ts';

export default defineExperiment({
  ...reassignment,
  name: 'broker-dies-in-reassignment',
  shows:
    'Kills the leader of a partition while a new replica is copying from it. The reassignment continues from the next leader, and nothing is lost.',
  // The nodes have other names in kraft-combined.
  modes: ['zk', 'kraft'],
  method: [
    { do: 'inject', fault: 'reassign', target: { partition: 0 }, with: { of: 'load', wait: false } },
    { do: 'wait', durationMs: 4_000 },
    // In a scale model, broker 1 leads partition 0 of the load.
    { do: 'inject', fault: 'kill', target: { node: 'broker-1' } },
    { do: 'await-writable', atMostMs: 90_000 },
    { do: 'heal', only: 'kill' },
    { do: 'await-load', atMostMs: 120_000 },
  ],
  expectations: [{ name: 'every replica catches up', measure: 'load.catchUpMs', atMost: 90_000 }, ...intact],
});

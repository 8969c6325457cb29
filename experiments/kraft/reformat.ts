import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'reformat',
  shows:
    'Stops all nodes, formats their storage again, and starts them. The cluster is healthy, but its topics and all records are gone.',
  modes: ['kraft'],
  method: [{ do: 'inject', fault: 'reformat' }, { do: 'wait', durationMs: 5_000 }, { do: 'heal' }],
  expectations: [
    // Those of five seconds, on a slow machine ten a second on each of three partitions.
    { name: 'acknowledged records are lost', measure: 'safety.lost', atLeast: 100 },
    { name: 'no acknowledged record is left', measure: 'safety.kept', equals: 0 },
    // The new cluster itself is healthy.
    { name: 'no node crashes', measure: 'processes.crashes', equals: 0 },
    { name: 'every node is running', measure: 'processes.down', equals: 0 },
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 5_000 },
    { name: 'writes do not recover', measure: 'recovery.firstAckMs', atLeast: 60_000 },
  ],
});

import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'zookeeper-crashes',
  shows: 'Kills the ZooKeeper leader for at least 15 s. Another server has to take over.',
  modes: ['zk'],
  workload: { administer: { intervalMs: 2_000 } },
  method: [
    { do: 'inject', fault: 'kill', target: 'zookeeper-leader' },
    { do: 'wait', durationMs: 12_000 },
    untilClientsResume,
    { do: 'heal' },
  ],
});

import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-zookeeper-leader-killed',
  shows:
    'Kills the ZooKeeper leader during the dual-write phase. The controllers continue with the new ZooKeeper leader.',
  meanwhile: {
    'dual-write': [
      { do: 'inject', fault: 'kill', target: 'zookeeper-leader' },
      { do: 'wait', durationMs: 20_000 },
      { do: 'heal' },
    ],
  },
  maxOutageMs: 5_000,
});

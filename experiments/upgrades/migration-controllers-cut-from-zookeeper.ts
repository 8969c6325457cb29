import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-controllers-cut-from-zookeeper',
  shows:
    'Cuts the controllers off from ZooKeeper for 30 s during the dual-write phase. The brokers keep working, and the controllers write the missed changes to ZooKeeper later.',
  meanwhile: {
    'dual-write': [
      {
        do: 'inject',
        fault: 'cut',
        target: { between: { allOf: 'controller' }, and: { allOf: 'zookeeper' } },
      },
      { do: 'wait', durationMs: 30_000 },
      { do: 'heal' },
    ],
  },
  maxOutageMs: 5_000,
});

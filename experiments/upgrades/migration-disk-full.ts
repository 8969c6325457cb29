import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-disk-full',
  shows:
    'Fills the disk of a broker during the dual-write phase. The broker halts, and restarts once its disk has free space again. The migration continues.',
  meanwhile: {
    'dual-write': [
      { do: 'inject', fault: 'disk-full', target: { any: 1, of: 'broker' } },
      { do: 'wait', durationMs: 20_000 },
      { do: 'heal' },
    ],
  },
  maxOutageMs: 15_000,
  crashes: 1,
});

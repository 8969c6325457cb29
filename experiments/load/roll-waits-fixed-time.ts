import { defineExperiment, intact } from 'kafka-chaos';
import waitingForIsr from './roll-waits-for-isr.ts';

export default defineExperiment({
  ...waitingForIsr,
  name: 'roll-waits-fixed-time',
  shows:
    'Stops two brokers in turn for 10 s each under load, and waits 3 s in between, which is enough for an idle cluster. The first has not caught up by then, so writes are rejected.',
  method: ['broker-1', 'broker-2'].flatMap((node) => [
    { do: 'inject', fault: 'stop', target: { node } },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'wait', durationMs: 3_000 },
  ]),
  expectations: [
    { name: 'writes of the load are rejected', measure: 'load.errors.NOT_ENOUGH_REPLICAS', atLeast: 1 },
    ...intact,
  ],
});

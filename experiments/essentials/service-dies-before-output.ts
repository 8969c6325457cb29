import { defineEssential } from 'kafka-chaos';
import original from '../service-guarantees/streams-service-dies-before-output.ts';

export default defineEssential({
  name: 'service-dies-before-output',
  shows:
    'Kills your service before its output has reached Kafka. If it has already committed the offsets, the records are lost.',
  priority: 40,
  workload: { service: { known: 'java-loop' } },
  method: original.method.toSpliced(-1, 0, { do: 'end-session' }),
  recoveryMs: 1_000,
  forcesOutage: true,
});

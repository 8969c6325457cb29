import { defineEssential } from 'kafka-chaos';
import original from '../service-guarantees/streams-service-dies-before-commit.ts';

export default defineEssential({
  name: 'service-dies-before-commit',
  shows:
    'Kills your service after it has written its output, but before it commits. Without transactions, it writes that output again.',
  priority: 35,
  workload: { service: { known: 'java-loop' } },
  method: original.method.toSpliced(-1, 0, { do: 'end-session' }),
  recoveryMs: 1_000,
  forcesOutage: true,
});

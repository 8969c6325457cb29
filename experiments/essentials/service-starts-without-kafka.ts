import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'service-starts-without-kafka',
  shows:
    'Starts your service while all brokers refuse connections. It may wait or exit, but it must not keep running without a consumer or a producer.',
  priority: 18,
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'stop-service', with: { allInstances: true } },
    { do: 'inject', fault: 'cut', target: { from: 'clients', to: { allOf: 'broker' } } },
    { do: 'heal', only: 'stop-service' },
    { do: 'await-start' },
    { do: 'wait', durationMs: 12_000 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 15_000 },
  ],
  forcesOutage: true,
  stopsKafka: true,
});

import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'kafka-is-away',
  shows:
    'Makes all brokers unreachable until producers give up. An API that answers before the acknowledgement loses the requests that it has accepted.',
  suites: ['service-operations'],
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'cut', target: { from: 'clients', to: { allOf: 'broker' } } },
    // By default, delivery.timeout.ms is 2 minutes in Java, and 5 minutes in librdkafka.
    { do: 'wait', durationMs: 310_000 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 120_000 },
  ],
  forcesOutage: true,
  stopsKafka: true,
});

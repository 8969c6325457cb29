import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'all-brokers-crash',
  shows:
    'Kills all brokers, and starts them again after 35 s. For a Compose project, they return with other IP addresses. Your service has to resume by itself, and its API has to answer or refuse each request.',
  priority: 15,
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'kill', target: { allOf: 'broker' } },
    // The JVM caches an address for 30 s, so a correct client knows the new one when Kafka is back.
    { do: 'inject', fault: 'change-address', optional: true },
    // The brokers need about 10 s more to start.
    { do: 'wait', durationMs: 35_000 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 15_000 },
  ],
  forcesOutage: true,
  stopsKafka: true,
  expectations: [
    { name: 'the API answers or refuses each request', measure: 'service.requests.timedOut', equals: 0 },
  ],
});

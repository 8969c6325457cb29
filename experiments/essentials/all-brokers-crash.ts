import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'all-brokers-crash',
  shows:
    'Kills all brokers at once, as a power loss does, and starts them again after 35 s. Their page cache survives. For a Compose project, they return with other IP addresses. Your clients and your service have to resume by themselves, and your API has to answer or refuse each request.',
  priority: 15,
  method: [
    { do: 'inject', fault: 'kill', target: { allOf: 'broker' } },
    // The JVM caches an address for 30 s, so a correct client knows the new one when Kafka is back.
    { do: 'inject', fault: 'change-address', optional: true },
    // The brokers need about 10 s more to start.
    { do: 'wait', durationMs: 35_000 },
    { do: 'heal' },
    untilClientsResume,
  ],
  forcesOutage: true,
  stopsKafka: true,
  expectations: [
    { name: 'the API answers or refuses each request', measure: 'service.requests.timedOut', equals: 0 },
  ],
});

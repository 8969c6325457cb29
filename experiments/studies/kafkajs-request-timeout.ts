import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'kafkajs-request-timeout',
  shows:
    'Compares request timeouts of 1, 5 and 30 s in kafkajs. Shows how long writes wait when a leader dies, and how many sends fail when a leader only pauses.',
  set: ['producer:request.timeout.ms=1000,5000,30000'],
  defaults: ['producer:request.timeout.ms=30000'],
  clients: ['kafkajs'],
  speed: ['kill-leader'],
  measure: 'clients.kafkajs.produce.longestMs',
  steadiness: ['leader-pauses'],
  alarms: ['clients.kafkajs.produce.fail', 'clients.kafkajs.produce.unknown'],
});

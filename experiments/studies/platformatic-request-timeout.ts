import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'platformatic-request-timeout',
  shows:
    'Compares request timeouts of 1, 5 and 30 s in @platformatic/kafka. Shows how long writes wait when a leader dies, and how many sends fail when a leader only pauses.',
  set: ['producer:request.timeout.ms=1000,5000,30000'],
  defaults: ['producer:request.timeout.ms=30000'],
  clients: ['platformatic'],
  speed: ['kill-leader'],
  measure: 'clients.platformatic.produce.longestMs',
  steadiness: ['leader-pauses'],
  alarms: ['clients.platformatic.produce.fail', 'clients.platformatic.produce.unknown'],
});

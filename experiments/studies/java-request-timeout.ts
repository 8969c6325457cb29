import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'java-request-timeout',
  shows:
    'Compares request timeouts of 1, 5 and 30 s in the Java client. Shows how long writes wait when a leader dies, and how many sends fail when a leader only pauses.',
  set: ['producer:request.timeout.ms=1000,5000,30000'],
  defaults: ['producer:request.timeout.ms=30000'],
  clients: ['java'],
  speed: ['kill-leader'],
  measure: 'clients.java.produce.longestMs',
  steadiness: ['leader-pauses'],
  alarms: ['clients.java.produce.fail', 'clients.java.produce.unknown'],
});

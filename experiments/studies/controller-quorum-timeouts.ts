import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'controller-quorum-timeouts',
  shows:
    'Compares KRaft quorum timeouts. Shows how long admin requests wait when the active controller dies, and how often a slow or paused controller is replaced.',
  mode: 'kraft',
  set: [
    'controller:controller.quorum.fetch.timeout.ms=1000,2000,4000',
    'controller:controller.quorum.election.timeout.ms=500,1000,2000',
  ],
  defaults: [
    'controller:controller.quorum.fetch.timeout.ms=2000',
    'controller:controller.quorum.election.timeout.ms=1000',
  ],
  speed: ['kill-controller'],
  measure: 'admin.longestMs',
  steadiness: ['quorum-jitter', 'active-controller-pauses'],
  alarms: ['controllers.changes'],
});

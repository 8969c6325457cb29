import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'broker-heartbeats',
  shows:
    'Compares session timeouts and heartbeat intervals in KRaft. Shows how fast a dead broker is detected, and how often a live broker is fenced.',
  mode: 'kraft',
  set: [
    'controller:broker.session.timeout.ms=3000,6000,9000',
    'broker:broker.heartbeat.interval.ms=500,2000',
  ],
  defaults: ['controller:broker.session.timeout.ms=9000', 'broker:broker.heartbeat.interval.ms=2000'],
  speed: ['kill-leader'],
  steadiness: ['heartbeat-jitter', 'leader-pauses'],
});

import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'broker-session-timeout',
  shows:
    'Compares KRaft session timeouts of 3, 6, 9 and 18 s. Shows how long writes are unavailable if a broker dies, pauses, or cannot reach the controllers.',
  mode: 'kraft',
  // The controllers use this setting. Brokers only send heartbeats.
  set: ['controller:broker.session.timeout.ms=3000,6000,9000,18000'],
  defaults: ['controller:broker.session.timeout.ms=9000'],
  speed: ['kill-leader'],
  steadiness: ['leader-pauses', 'controllers-unreachable-briefly'],
});

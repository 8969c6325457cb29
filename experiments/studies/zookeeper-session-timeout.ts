import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'zookeeper-session-timeout',
  shows:
    'Compares ZooKeeper session timeouts of 6, 12, 15 and 18 s. Shows how long writes are unavailable if a broker dies, pauses, or cannot reach ZooKeeper.',
  mode: 'zk',
  set: ['broker:zookeeper.session.timeout.ms=6000,12000,15000,18000'],
  defaults: ['broker:zookeeper.session.timeout.ms=18000'],
  speed: ['kill-leader'],
  steadiness: ['controller-broker-pauses', 'zookeeper-unreachable-briefly'],
});

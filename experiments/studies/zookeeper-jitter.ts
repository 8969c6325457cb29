import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'zookeeper-jitter',
  shows:
    'Compares ZooKeeper session timeouts of 6 and 12 s on a slow network. Shows whether delays alone make brokers lose their sessions.',
  mode: 'zk',
  set: ['broker:zookeeper.session.timeout.ms=6000,12000'],
  speed: ['kill-leader'],
  steadiness: ['zk-jitter'],
});

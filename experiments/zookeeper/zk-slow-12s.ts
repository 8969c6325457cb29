import { defineExperiment } from 'kafka-chaos';
import slow from './zk-slow-6s.ts';

export default defineExperiment({
  ...slow,
  name: 'zk-slow-12s',
  shows:
    "Delays ZooKeeper's responses to brokers by 120 ms on average, with peaks of 420 to 540 ms. Checks that sessions of 12 s do not expire and the controller does not change.",
  settings: { broker: { 'zookeeper.session.timeout.ms': '12000' } },
});

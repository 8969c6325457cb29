import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'replica-lag',
  shows:
    'Compares replica.lag.time.max.ms of 5, 10 and 30 s. Shows how long acks=all waits for a follower that stops fetching, and how often a paused follower leaves the ISR.',
  set: ['broker:replica.lag.time.max.ms=5000,10000,30000'],
  defaults: ['broker:replica.lag.time.max.ms=30000'],
  speed: ['follower-cut'],
  steadiness: ['follower-pauses'],
  alarms: ['replication.isrShrinks'],
});

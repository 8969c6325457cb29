import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'follower-falls-behind',
  shows:
    'Holds back the fetches of a follower that still sends heartbeats. Writes with acks=all wait until the ISR shrinks, and the partition is then under-replicated.',
  suites: ['essentials', 'timeout-advice'],
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { followerOf: 0 }, to: 'others', service: 'replication' },
    },
    // Unlike a slow follower, this broker cannot verify transactions or send commit markers either. That can
    // block a transactional client until the healing, so the experiment waits only for the probe.
    { do: 'await-writable', atMostMs: 300_000 },
    { do: 'heal' },
  ],
  expectations: [{ name: 'the follower leaves the ISR', measure: 'replication.isrShrinks', atLeast: 1 }],
});

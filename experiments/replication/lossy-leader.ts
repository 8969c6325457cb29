import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'lossy-leader',
  shows:
    'Drops 10% of the packets to and from the leader of partition 0 for 30 s, like a bad cable. TCP retransmits them, so everything keeps working, but slowly.',
  method: [
    {
      do: 'inject',
      fault: 'packet-loss',
      target: { isolate: { leaderOf: 0 }, clients: true },
      with: { percent: 10 },
    },
    { do: 'wait', durationMs: 30_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // A packet that is lost three times in a row arrives after 1.4 s, and one that is lost five times after
    // 6 s.
    { name: 'writes continue, slowly', measure: 'produce.longestMs', atMost: 15_000 },
    ...intact,
  ],
});

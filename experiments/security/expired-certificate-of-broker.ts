import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'expired-certificate-of-broker',
  shows:
    'Expires the inter-broker certificate of the leader of partition 0. Replication continues over open connections until a follower restarts. That follower cannot rejoin the ISR, and the leader needs a restart too.',
  settings: { cluster: { security: 'SASL_SSL:SCRAM-SHA-512' } },
  method: [
    {
      do: 'inject',
      fault: 'expire-certificate',
      target: { leaderOf: 0 },
      // Each network thread validates the certificate in turn, and refuses it if it has already expired.
      with: { listener: 'brokers', afterMs: 12_000 },
    },
    { do: 'wait', durationMs: 5_000 },
    { do: 'inject', fault: 'restart', target: { followerOf: 0 } },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
    { do: 'await-in-sync', atMostMs: 90_000 },
  ],
  expectations: [
    { name: 'the follower stays out of the ISR', measure: 'recovery.fullIsrMs', atLeast: 25_000 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 10_000 },
    ...intact,
  ],
});

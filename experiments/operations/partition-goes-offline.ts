import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'partition-goes-offline',
  shows:
    'Commits a transaction while one of its partitions has no leader. That partition has to get the commit marker when it is back.',
  suites: ['operations'],
  workload: { past: {} },
  method: [
    // One replica stands for a larger cluster that loses a whole ISR, but not the transaction coordinator.
    { do: 'inject', fault: 'open-transaction', with: { replicas: 1 } },
    { do: 'inject', fault: 'stop', target: { followerOf: 0 } },
    { do: 'heal', only: 'open-transaction' },
    { do: 'heal' },
  ],
});

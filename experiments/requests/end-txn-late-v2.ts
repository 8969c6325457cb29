import { defineExperiment } from 'kafka-chaos';
import endTxnLate from './end-txn-late.ts';

export default defineExperiment({
  ...endTxnLate,
  name: 'end-txn-late-v2',
  shows:
    'Delays an EndTxn request by 3 s, ten times, with transaction protocol version 2. Consumers with read_committed have to wait for it.',
  modes: ['kraft'],
  workload: { transactions: { ...endTxnLate.workload?.transactions, version: 2 } },
});

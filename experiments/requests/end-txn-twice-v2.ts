import { defineExperiment, intact } from 'kafka-chaos';
import endTxnTwice from './end-txn-twice.ts';

export default defineExperiment({
  ...endTxnTwice,
  name: 'end-txn-twice-v2',
  shows:
    'Delivers a duplicate EndTxn request during the next transaction, ten times. With transaction protocol version 2, the coordinator ignores the duplicate.',
  modes: ['kraft'],
  workload: { transactions: { ...endTxnTwice.workload?.transactions, version: 2 } },
  expectations: intact,
});

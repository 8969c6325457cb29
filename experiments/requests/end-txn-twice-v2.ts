import { defineExperiment, intact } from '../../src/index.ts';
import endTxnTwice from './end-txn-twice.ts';

export default defineExperiment({
  ...endTxnTwice,
  name: 'end-txn-twice-v2',
  shows:
    'A copy of EndTxn arrives during the next transaction, ten times. With transactions of version 2, the coordinator ignores it.',
  modes: ['kraft'],
  workload: { transactions: { ...endTxnTwice.workload?.transactions, version: 2 } },
  expectations: intact,
});

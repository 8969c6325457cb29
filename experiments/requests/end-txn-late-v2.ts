import { defineExperiment } from '../../src/index.ts';
import endTxnLate from './end-txn-late.ts';

export default defineExperiment({
  ...endTxnLate,
  name: 'end-txn-late-v2',
  shows:
    'EndTxn of version 2 arrives three seconds late, ten times. Consumers of committed records wait for it.',
  modes: ['kraft'],
  workload: { transactions: { ...endTxnLate.workload?.transactions, version: 2 } },
});

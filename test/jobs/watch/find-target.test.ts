import { expect, test } from 'vitest';
import { findTarget } from '../../../src/jobs/watch/find-target.ts';

const address = '127.0.0.1:1';

test.each([
  [{}, 'specify the address of a broker'],
  [{ address, kafkaUser: 'chaos' }, 'add --namespace'],
  [{ address, waitForOperator: true }, 'specify the cluster with --namespace'],
  [{ address, cluster: 'cluster.yaml' }, '--cluster already specifies the cluster'],
])('watch refuses the options %j', async (wanted, message) => {
  await expect(findTarget(wanted, () => {})).rejects.toThrow(message);
});

/** A broker that is killed before it has closed its logs has to recover them when it starts. */

import { sum } from 'd3-array';
import { formatBytes } from '../../../base/text/bytes.ts';
import { formatCount } from '../../../base/text/words.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findRealNodes } from '../../../kafka/setup/real-nodes.ts';
import type { SetupProblem } from './finding.ts';

/** Rules of thumb, because no test cluster has the data with which the time of a shutdown grows. */
const large = { diskBytes: 1e12, replicas: 1_000 };
const leastMs = { small: 30_000, large: 120_000 };

/** A node stops with the timeout that it was started with, so a new value helps only in later restarts. */
export function checkStopTimeout(before: SetupFiles, after: SetupFiles): SetupProblem[] {
  const [today] = judgeTimeout(before);
  if (today === undefined) return judgeTimeout(after);
  return [judgeTimeout(after).length > 0 ? today : { ...today, effect: 'cured' }];
}

function judgeTimeout(files: SetupFiles): SetupProblem[] {
  const { stopTimeout } = files.brokerConfig ?? {};
  const size = describeLargeBroker(files);
  if (stopTimeout === undefined || stopTimeout.ms >= leastMs[size ? 'large' : 'small']) return [];
  const { ms, field, isDefault } = stopTimeout;
  const consequence = size
    ? `a broker with ${size} can need minutes to shut down, and hours to recover its logs`
    : 'a broker that has not shut down by then must recover its logs';
  return [
    {
      names: ['stop-timeout'],
      severity: size ? 'required' : 'optional',
      problem: `a stopping broker is killed after ${ms / 1_000} s (${isDefault ? 'the default of ' : ''}${field}), but ${consequence}`,
      remedy: `raise ${field} to 10 minutes in a separate change, whose restarts still have the old timeout`,
    },
  ];
}

/** @returns undefined unless the files show that the brokers are large */
function describeLargeBroker(files: SetupFiles): string | undefined {
  const { diskBytes = 0 } = files.brokerConfig ?? {};
  if (diskBytes >= large.diskBytes) return `${formatBytes(diskBytes)} of storage`;
  const all = sum(files.topics ?? [], (topic) => topic.partitions * topic.replicationFactor);
  const replicas = Math.round(all / (findRealNodes(files).brokers ?? Infinity));
  return replicas >= large.replicas ? `${formatCount(replicas)} partition replicas` : undefined;
}

/** Decides whether the cluster holds the rate of the load before any fault. */

import { formatRate } from '../../../base/text/bytes.ts';
import { formatDuration } from '../../../base/text/words.ts';
import type { LoadSample, LoadShape } from '../events.ts';
import {
  areConsumersBehind,
  areProducersBehind,
  describeMachineLimit,
  getRate,
  isMachineSaturated,
} from '../measure/samples.ts';

/** In seconds. New brokers are slow at first. */
const steadyFor = 4;
const steadyShare = 0.97;
const judgedAfter = 15;
const givenUpAfter = 45;
const judgedOver = 8;

/**
 * @param samples one for each second since the load began
 * @returns true if the cluster holds the rate, a sentence if it does not, and undefined if that is not known
 *   yet
 */
export function judgeWarmUp(samples: readonly LoadSample[], shape: LoadShape): true | string | undefined {
  const last = samples.slice(-steadyFor);
  // With large records at a low rate, one batch is a noticeable part of these seconds.
  const slack = (shape.partitions * shape.recordBytes) / steadyFor;
  const isWritten =
    !last.some(areProducersBehind) && getRate(last) + slack >= shape.bytesPerSecond * steadyShare;
  const isRead = !last.some((each) => areConsumersBehind(each, shape));
  if (samples.length > steadyFor && isWritten && isRead) return true;
  const recent = samples.slice(-judgedOver);
  const reached = getRate(recent);
  const isHopeless = samples.length >= judgedAfter && reached < shape.bytesPerSecond * 0.8;
  if (!isHopeless && samples.length < givenUpAfter) return undefined;

  const [wanted, achieved] = [formatRate(shape.bytesPerSecond), formatRate(reached)];
  const [error] = recent.flatMap(({ errors }) => Object.keys(errors));
  if (reached === 0 && error !== undefined) return `Kafka does not accept the records of the load (${error})`;
  const { silentMs } = recent.at(-1)!;
  if (silentMs > judgedOver * 1_000)
    return `before any fault, a partition of the load accepted no writes for ${formatDuration(silentMs)}${error === undefined ? '' : ` (${error})`}`;
  if (isMachineSaturated(recent)) return describeMachineLimit(shape.bytesPerSecond, reached);
  const limit =
    shape.capacity === null
      ? 'the CPUs of the test machine were not saturated, so the limit is in the cluster, in the network or in a quota. Use a lower --load, or more --load-partitions'
      : `each broker's network is limited to ${formatRate(shape.capacity)}. Use a lower --load, or a higher --capacity`;
  const problem = isWritten
    ? `the consumers could not read ${wanted}${error === undefined ? '' : ` (${error})`}`
    : `the cluster accepted only ${achieved} of the requested ${wanted}`;
  return `${problem} before any fault; ${limit}`;
}

import type { Histogram } from 'hdr-histogram-js';
import { deferPackage } from '../../../base/defer.ts';

const hdr = deferPackage<typeof import('hdr-histogram-js')>('hdr-histogram-js');

/** Its percentiles are never below the true value, and at most 0.1 % above. It grows with its values. */
export const createHistogram = (): Histogram =>
  hdr.build({ bitBucketSize: 64, autoResize: true, numberOfSignificantValueDigits: 3 });

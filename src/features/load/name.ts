import { formatBytes, formatRate } from '../../base/text/bytes.ts';
import type { Load } from './measure/index.ts';

/** "10MB/s,data:1GB": tells different loads apart, without spaces, and without what has its default. */
export function nameLoad({ load }: { load: Load | null }): string | undefined {
  if (load === null) return undefined;
  const { bytesPerSecond, dataBytes, capacity, recordBytes, partitions, brokers, consumers } = load.requested;
  return [
    formatRate(bytesPerSecond),
    ...(dataBytes === 0 ? [] : [`data:${formatBytes(dataBytes)}`]),
    ...(capacity === null ? [] : [`capacity:${formatRate(capacity)}`]),
    ...(recordBytes === 1_000 ? [] : [`records:${formatBytes(recordBytes)}`]),
    ...(partitions === 2 * brokers ? [] : [`partitions:${partitions}`]),
    ...(consumers === 1 ? [] : [`consumers:${consumers}`]),
  ]
    .join()
    .replaceAll(' ', '');
}

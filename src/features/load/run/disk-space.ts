import { sum } from 'd3-array';
import { formatBytes } from '../../../base/text/bytes.ts';

export interface Disk {
  broker: number;
  /** Of the load's partitions, the share that the broker has a replica of. */
  share: number;
  sizeBytes: number;
  freeBytes: number;
}

/**
 * The load leaves a tenth of each disk free. A test cluster is removed after the run, so 5 GB are enough
 * there.
 */
const getReserve = ({ sizeBytes }: Disk, isAttached: boolean) =>
  Math.min(sizeBytes / 10, isAttached ? Infinity : 5e9);
/** Brokers do not answer at the same moment. */
const sameFreeBytes = 100e6;

/** Brokers on one machine can share a disk, and Kafka does not say so. Disks that look alike count as one. */
function listSharing(disk: Disk, all: readonly Disk[]): Disk[] {
  const alike = all.filter(
    (each) => each.sizeBytes === disk.sizeBytes && Math.abs(each.freeBytes - disk.freeBytes) < sameFreeBytes,
  );
  return [...new Map(alike.map((each) => [each.broker, each])).values()].sort((a, b) => a.broker - b.broker);
}

/**
 * @param bytes what the load is going to write, before replication
 * @returns "the disk of broker 1 has …, but the load needs …"; undefined if there is enough space
 */
export function explainLackOfSpace(
  disks: readonly Disk[],
  bytes: number,
  isAttached: boolean,
): string | undefined {
  for (const disk of disks) {
    const sharing = listSharing(disk, disks);
    const neededBytes = bytes * sum(sharing, ({ share }) => share);
    const reserve = getReserve(disk, isAttached);
    if (neededBytes === 0 || disk.freeBytes - reserve >= neededBytes) continue;
    const owner = `${sharing.length === 1 ? 'broker' : 'brokers'} ${sharing.map(({ broker }) => broker).join(', ')}`;
    return `the disk of ${owner} has ${formatBytes(disk.freeBytes)} free, but the load needs ${formatBytes(neededBytes)} there, and ${formatBytes(reserve)} must stay free`;
  }
  return undefined;
}

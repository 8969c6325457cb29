/** Keeps the load from filling the disks of the brokers. */
import { formatBytes } from '../../text/bytes.ts';

export interface Disk {
  broker: number;
  sizeBytes: number;
  freeBytes: number;
}

/** The load leaves a tenth of each disk free, but 5 GB are enough. */
const getReserve = ({ sizeBytes }: Disk) => Math.min(sizeBytes / 10, 5e9);
/** Brokers do not answer at the same moment. */
const sameFreeBytes = 100e6;

/** Brokers on one machine can share a disk, and Kafka does not say so. Disks that look alike count as one. */
const listSharing = (disk: Disk, all: readonly Disk[]) =>
  new Set(
    all
      .filter(
        (each) =>
          each.sizeBytes === disk.sizeBytes && Math.abs(each.freeBytes - disk.freeBytes) < sameFreeBytes,
      )
      .map(({ broker }) => broker),
  );

/**
 * @param bytesPerBroker what each broker is going to store
 * @returns "broker 1 has …, but the load needs …"; undefined if there is enough space
 */
export function explainLackOfSpace(disks: readonly Disk[], bytesPerBroker: number): string | undefined {
  for (const disk of disks) {
    const brokers = [...listSharing(disk, disks)].sort((a, b) => a - b);
    const neededBytes = bytesPerBroker * brokers.length;
    if (disk.freeBytes - getReserve(disk) >= neededBytes) continue;
    const owner = brokers.length === 1 ? `broker ${disk.broker}` : `brokers ${brokers.join(', ')}`;
    return `the disk of ${owner} has ${formatBytes(disk.freeBytes)} free, but the load needs ${formatBytes(neededBytes)} there and leaves ${formatBytes(getReserve(disk))} free`;
  }
  return undefined;
}

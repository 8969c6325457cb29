/** Sizes and rates as text. As in Kafka's metrics and in network speeds, 1 MB is 1,000,000 bytes. */

const units = { B: 1, kB: 1e3, MB: 1e6, GB: 1e9, TB: 1e12 };
const binaryUnits = { KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3, TiB: 1024 ** 4 };

/** "512 B", "9.8 MB", "240 MB", "1 GB". */
export function formatBytes(bytes: number): string {
  const [unit, size] = Object.entries(units).findLast(([, each]) => bytes >= each * 0.9995) ?? ['B', 1];
  const value = bytes / size;
  return `${Number(value.toFixed(value < 100 ? 1 : 0))} ${unit}`;
}

export const formatRate = (bytesPerSecond: number): string => `${formatBytes(bytesPerSecond)}/s`;

/**
 * Reads "10MB", "1.5 GiB", "1kb", a plain number of bytes, and Kubernetes' "1Gi" and "1G".
 * @returns undefined for anything else, including "10Mb", which could mean bits
 */
export function parseBytes(text: string): number | undefined {
  const [, number, written = ''] = /^(\d+(?:\.\d+)?)\s*([a-z]*)$/i.exec(text.trim()) ?? [];
  if (number === undefined || /^[KMGT]i?b$/.test(written)) return undefined;
  const unit = /^([kKMGT]i?)?$/.test(written) ? `${written}B` : written;
  const found = Object.entries({ ...units, ...binaryUnits }).find(
    ([name]) => name.toLowerCase() === unit.toLowerCase(),
  );
  return found && Math.round(Number(number) * found[1]);
}

/**
 * Reads "10MB/s", "10MBps", "1Gbit/s" and "1Gbps", as bytes per second.
 * @returns undefined for anything else, including "20k/s", which could mean records
 */
export function parseRate(text: string): number | undefined {
  const spelled = text.trim().replace(/bps$/, 'bit/s').replace(/Bps$/, 'B/s');
  const [, size] = /^(.*(?:b|i|bits?))\/s(?:ec)?$/i.exec(spelled) ?? [];
  if (size === undefined) return undefined;
  const amount = parseBytes(size.replace(/bits?$/i, 'B'));
  return amount !== undefined && /bits?$/i.test(size) ? Math.round(amount / 8) : amount;
}

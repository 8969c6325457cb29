/**
 * Tells an earlier boot of this machine from another machine that uses the same Docker engine. Cloned
 * machines, such as CI runners, can have the same host name and the same /etc/machine-id. Only the ids of
 * their boots differ, so each machine records its own.
 */

import { runSync } from './launch.ts';
import { readIfExists } from './read-files.ts';
import { listStateFiles, nameStateFile, writeStateFile } from './state-files.ts';

/** Empty on other systems than Linux. */
export const readLinuxBootId = (): string => readIfExists('/proc/sys/kernel/random/boot_id')?.trim() ?? '';

/** Changes with each boot of the machine. Empty if the system does not tell. */
export function readBootId(): string {
  if (process.platform !== 'darwin') return readLinuxBootId();
  return runSync(['/usr/sbin/sysctl', '-n', 'kern.bootsessionuuid']).stdout?.trim() ?? '';
}

export function recordBoot(id: string): void {
  try {
    if (id !== '' && !isRecorded(id)) writeStateFile(nameStateFile('boots', id), {});
  } catch {
    // Without a writable home, only `clean --all` removes the clusters from before a reboot.
  }
}

export function isEarlierBoot(id: string): boolean {
  const current = readBootId();
  return current !== '' && current !== id && isRecorded(id);
}

const isRecorded = (id: string): boolean => listStateFiles('boots').includes(nameStateFile('boots', id));

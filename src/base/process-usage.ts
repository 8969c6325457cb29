/** The memory and the file descriptors that processes hold. */
import { readdirSync, readFileSync } from 'node:fs';
import { hasProcFolder, listProcesses } from './process-table.ts';

/** A value is undefined if it cannot be read. */
export interface Usage {
  memoryBytes?: number | undefined;
  descriptors?: number | undefined;
}

/** A total is known only if each of its parts is. */
export function sumUsage(parts: readonly Usage[]): Usage {
  const sum = (key: keyof Usage): number | undefined =>
    parts.reduce((total, part) => total + (part[key] ?? Number.NaN), 0) || undefined;
  return { memoryBytes: sum('memoryBytes'), descriptors: sum('descriptors') };
}

/** Adds up all processes of these process groups. Only Linux shows their usage. */
export function readGroupUsage(groups: readonly number[]): Usage {
  if (!hasProcFolder()) return {};
  const members = listProcesses().filter(({ group, isZombie }) => groups.includes(group) && !isZombie);
  return sumUsage(members.flatMap(({ pid }) => readUsage(pid) ?? []));
}

/** @returns undefined if the process has ended meanwhile */
function readUsage(pid: number): Usage | undefined {
  try {
    const [, kibibytes = 0] = /^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
    return { memoryBytes: 1_024 * Number(kibibytes), descriptors: readdirSync(`/proc/${pid}/fd`).length };
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES' ? {} : undefined;
  }
}

/**
 * What is broken in an attached cluster now, in a file. If this process is killed, its watchdog or the
 * command `heal` repairs it.
 */
import { rmSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { EnvironmentError } from '../../base/errors.ts';
import { withLock } from '../../base/lock.ts';
import { getOwnLabel, isOwnerDead } from '../../base/process-owner.ts';
import { programName } from '../../base/program-name.ts';
import { readJsonIfValid } from '../../base/read-files.ts';
import { listStateFiles, nameStateFile, writeStateFile } from '../../base/state-files.ts';
import { type Journal, nameDamaged, type Repair } from '../../model/cluster/repairs.ts';
import type { ClusterFile } from './cluster-file.ts';

interface Entries {
  /** The process that works on the cluster. */
  owner: string;
  cluster: ClusterFile;
  repairs: Repair[];
}

export interface ClusterJournal extends Journal {
  /** Forgets the cluster, unless something is still broken. */
  close(): void;
  /** The repairs that are still to be done. */
  list(): readonly Repair[];
}

export const repairLock = 'repair';

/** For a cluster that nobody breaks. */
export const noJournal: Journal = { add() {}, remove() {} };

export function openRepairJournal(id: string, cluster: ClusterFile): ClusterJournal {
  const path = nameStateFile('attached', id);
  const entries: Entries = { owner: getOwnLabel(), cluster, repairs: [] };
  const write = () => writeStateFile(path, entries);
  write();
  return {
    add(repair) {
      // The first one knows the state before all damage.
      if (entries.repairs.some((each) => isSame(each, repair))) return;
      entries.repairs.push(repair);
      write();
    },
    remove(repair) {
      entries.repairs = entries.repairs.filter((each) => !isSame(each, repair));
      write();
    },
    list: () => entries.repairs,
    close() {
      if (entries.repairs.length === 0) rmSync(path, { force: true });
    },
  };
}

/** A node needs each kind of repair once. */
const isSame = (one: Repair, other: Repair) =>
  'node' in one && 'node' in other
    ? one.node === other.node && one.do === other.do
    : isDeepStrictEqual(one, other);

export interface Interrupted {
  /** For `heal --cluster`. */
  id: string;
  path: string;
  /** When the run last injected or healed a fault. */
  changedAt: Date;
  /** undefined if the file is damaged. */
  entries: Pick<Entries, 'cluster' | 'repairs'> | undefined;
  /** Forgets it. */
  close(): void;
}

/** The clusters of processes that were killed. */
export function findInterrupted(): Interrupted[] {
  return listStateFiles('attached').flatMap((path) => {
    const entries = readEntries(path);
    // Its owner may have just removed it.
    const changedAt = statSync(path, { throwIfNoEntry: false })?.mtime;
    if (changedAt === undefined || (entries !== undefined && !isOwnerDead(entries.owner))) return [];
    const id = basename(path, '.json');
    return [{ id, path, changedAt, entries, close: () => rmSync(path, { force: true }) }];
  });
}

/** Otherwise, the run has left only its own topics and groups. */
export const hasFaults = ({ entries }: Interrupted): boolean => entries?.repairs.length !== 0;

export function describeInterrupted({ id, path, changedAt, entries }: Interrupted): string {
  const damaged = entries && [...new Set(entries.repairs.map(nameDamaged))].join(', ');
  const faults = entries
    ? `faults in the cluster ${entries.cluster.id}: ${damaged}`
    : 'a damaged list of faults';
  return `on ${changedAt.toDateString()}, an interrupted run left ${faults}. To undo them, run "${programName} heal --cluster ${id}". If somebody has repaired or changed the cluster since then, delete ${path} instead`;
}

/**
 * Waits for a watchdog that is at work.
 * @throws EnvironmentError if the cluster has faults of an interrupted run, which a later repair would replay
 */
export async function requireRepaired({ id }: ClusterFile): Promise<void> {
  const findLeft = (): Interrupted[] => findInterrupted().filter(({ entries }) => entries?.cluster.id === id);
  if (findLeft().length === 0) return;
  await withLock(repairLock, async () => {
    for (const each of findLeft()) {
      if (hasFaults(each)) throw new EnvironmentError(describeInterrupted(each));
      // The new run deletes those topics and groups, together with its own.
      each.close();
    }
  });
}

/** @returns undefined for a damaged file, such as one that was written to a full disk */
function readEntries(path: string): Entries | undefined {
  const entries: Partial<Entries> | undefined = readJsonIfValid(path);
  const isWhole = entries?.owner && entries.cluster?.nodes && Array.isArray(entries.repairs);
  return isWhole ? (entries as Entries) : undefined;
}

/**
 * What is broken in an attached cluster now, in a file. If this process is killed, its watchdog or the next
 * command heals it.
 */
import { existsSync, rmSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { getOwnLabel, isOwnerDead } from '../../base/process-owner.ts';
import { readJsonIfValid } from '../../base/read-files.ts';
import { listStateFiles, nameStateFile, writeStateFile } from '../../base/state-files.ts';
import type { Journal, Repair } from '../../model/cluster/repairs.ts';
import type { ClusterFile } from './cluster-file.ts';

interface Entries {
  /** The process that works on the cluster. */
  owner: string;
  cluster: ClusterFile;
  repairs: Repair[];
}

export interface ClusterJournal extends Journal {
  /** Forgets the cluster, unless something is broken: the next command puts that right. */
  close(): void;
  /** The repairs that are still to be done. */
  list(): readonly Repair[];
}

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
  path: string;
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
    if (entries === undefined ? !existsSync(path) : !isOwnerDead(entries.owner)) return [];
    return [{ path, entries, close: () => rmSync(path, { force: true }) }];
  });
}

/** @returns undefined for a damaged file, such as one that was written to a full disk */
function readEntries(path: string): Entries | undefined {
  const entries: Partial<Entries> | undefined = readJsonIfValid(path);
  const isWhole = entries?.owner && entries.cluster?.nodes && Array.isArray(entries.repairs);
  return isWhole ? (entries as Entries) : undefined;
}

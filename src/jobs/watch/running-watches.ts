/**
 * The watches of this user, a file each: `mark` finds those that run, and the next watch cleans up after
 * those that were killed.
 */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { getOwnLabel, isOwnerDead } from '../../base/process-owner.ts';
import { readJsonIfValid } from '../../base/read-files.ts';
import type { Say } from '../../base/say.ts';
import { listStateFiles, nameStateFile, writeStateFile } from '../../base/state-files.ts';
import type { Sources } from '../../drivers/attached/access.ts';

/** What a watch has created in a cluster. */
export interface CreatedResources {
  clusterId: string;
  topics: readonly string[];
  groups: readonly string[];
}

/** It names the file or the Kubernetes resources that have the login, and has no secret itself. */
export interface WatchEntry extends CreatedResources, Sources {
  servers: readonly string[];
  /** Of the results. */
  folder: string;
}

/** Without a home that can be written, as in some containers, the watch goes on. */
export function openWatchJournal(entry: WatchEntry, say: Say): { close(): void } {
  const path = nameStateFile('watched', randomUUID());
  try {
    writeStateFile(path, { owner: getOwnLabel(), ...entry });
    return { close: () => rmSync(path, { force: true }) };
  } catch (error) {
    say(`if kafka-chaos is killed, its test topic will not be cleaned up: ${(error as Error).message}`);
    return { close() {} };
  }
}

export function listWatches(): { path: string; entry: WatchEntry; isRunning: boolean }[] {
  return listStateFiles('watched').flatMap((path) => {
    const entry: (WatchEntry & { owner: string }) | undefined = readJsonIfValid(path);
    // Without a file, its watch has just ended.
    return entry ? { path, entry, isRunning: !isOwnerDead(entry.owner) } : [];
  });
}

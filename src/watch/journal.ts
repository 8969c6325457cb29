/** The watches of this user, a file each: `mark` finds those that run, and the next command cleans up after those that were killed. */
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import type { Say } from '../base/say.ts';
import { listStateFiles, nameStateFile, writeStateFile } from '../base/state-files.ts';
import { isOwnerDead, ownerLabel, ownerLabels } from '../docker/engine/ownership.ts';

/** What a watch has created in a cluster. */
export interface Traces {
  clusterId: string;
  topics: readonly string[];
  groups: readonly string[];
}

export interface WatchEntry extends Traces {
  servers: readonly string[];
  /** The secrets stay in this file. */
  clientConfig: string | undefined;
  /** Of the results. */
  folder: string;
}

/** Without a home that can be written, as in some containers, the watch goes on. */
export function openWatchJournal(entry: WatchEntry, say: Say): { close(): void } {
  const path = nameStateFile('watched', randomUUID());
  try {
    writeStateFile(path, { owner: ownerLabels('')[ownerLabel], ...entry });
    return { close: () => rmSync(path, { force: true }) };
  } catch (error) {
    say(`if this program is killed, its topic stays: ${(error as Error).message}`);
    return { close() {} };
  }
}

export function listWatches(): { path: string; entry: WatchEntry; isRunning: boolean }[] {
  return listStateFiles('watched').flatMap((path) => {
    try {
      const { owner, ...entry } = JSON.parse(readFileSync(path, 'utf8')) as WatchEntry & { owner: string };
      return { path, entry, isRunning: !isOwnerDead(owner) };
    } catch {
      // Its watch has just ended.
      return [];
    }
  });
}

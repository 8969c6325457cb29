/** Writes origin.json, by which later commands know the racks, the age of the copies, and their edits. */
import { basename, join } from 'node:path';
import { type CopyOrigin, computeChecksum, originName, originVersion } from '../../kafka/setup/origin.ts';
import { copiesFolder, describeCopiedCluster } from './copy-cluster.ts';
import type { NewFile } from './draft.ts';
import type { ReadCluster } from './read-cluster.ts';

/** @param kept the entries of earlier copies that are not written again */
export function draftOrigin(
  cluster: ReadCluster,
  ofClients: Pick<CopyOrigin, 'clientFile' | 'unreadOfClients'>,
  files: readonly NewFile[],
  kept: CopyOrigin['copies'] = {},
): NewFile {
  const readAt = new Date().toISOString();
  const written = files.map(({ path, text }) => [
    basename(path),
    { readAt, checksum: computeChecksum(text) },
  ]);
  const copies = { ...kept, ...Object.fromEntries(written) };
  const origin: CopyOrigin = {
    schema: originVersion,
    ...ofClients,
    copies,
    ...describeCopiedCluster(cluster),
  };
  return {
    path: join(copiesFolder, originName),
    text: `${JSON.stringify(origin, null, 2)}\n`,
    summary: 'the racks and the quorum of your cluster',
  };
}

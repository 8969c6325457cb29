/** The files that faults read: logs with one record batch each, and checkpoints. */
import type { Mode } from '../../src/model/cluster/mode.ts';
import type { Node } from '../../src/model/cluster/topology.ts';

/** Returns the files of a node by path. The content is hexadecimal. */
export function filesOf({ name, roles }: Node, mode: Mode, topic: string): Record<string, string> {
  const files: Record<string, Buffer> = {};
  const first = '00000000000000000000.log';
  if (roles.includes('broker')) {
    for (const partition of [0, 1, 2]) {
      files[`${topic}-${partition}/${first}`] = segment(`older record of ${name}`);
      files[`${topic}-${partition}/00000000000000000010.log`] = segment(`records in partition ${partition}`);
    }
    files['replication-offset-checkpoint'] = Buffer.from(`0\n2\nothers 0 77\n${topic} 0 123456\n`);
  }
  if (roles.includes('zookeeper')) {
    files['version-2/log.1'] = transactions('an older transaction');
    files['version-2/log.1f'] = transactions('the newest transaction');
  } else if (mode !== 'zk') {
    files[`__cluster_metadata-0/${first}`] = segment('cluster metadata');
  }
  return Object.fromEntries(Object.entries(files).map(([path, content]) => [path, content.toString('hex')]));
}

/** A log segment with one batch. The header is as long as in Kafka. */
function segment(records: string): Buffer {
  const header = Buffer.alloc(61);
  header.writeInt32BE(header.length - 12 + records.length, 8);
  return Buffer.concat([header, Buffer.from(records)]);
}

/** A ZooKeeper log with one transaction and the zeros after it. */
function transactions(transaction: string): Buffer {
  const header = Buffer.alloc(16 + 12);
  header.writeInt32BE(transaction.length, 16 + 8);
  return Buffer.concat([header, Buffer.from(`${transaction}B`), Buffer.alloc(64)]);
}

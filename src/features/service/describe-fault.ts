import { joinWithAnd } from '../../base/text/words.ts';
import type { Evidence } from '../../model/history/entry.ts';
import { nameTargets } from '../../reports/run/names.ts';
import type { DescribedFault } from '../../reports/sections.ts';
import { type OddRecordKind, oddRecordNames } from './odd-records.ts';

const verbs: Record<string, string> = {
  'change-address': 'gave the brokers another IP address',
  'cut-dependencies': 'cut off the dependencies of the service',
  'delete-input-topic': 'deleted the input topic',
  'expire-inputs': 'deleted the inputs at the committed offsets',
  'move-leaders': "moved the leaders of the service's topics",
  'kill-service': 'killed',
  'pause-service': 'froze',
  'stop-service': 'shut down',
  'pause-store': 'froze the store',
  'hold-output': 'froze the store',
  'stop-store': 'shut down the store',
};

export function describeServiceFault(fault: DescribedFault): string | undefined {
  const { kind, evidence } = fault;
  if (evidence.of === 'nothing')
    return `injected no fault, because ${evidence.reason ?? 'there is no store to freeze'}`;
  if (kind === 'add-partitions') return describeGrowth(evidence);
  if (kind === 'add-instance')
    return 'started a further instance of the service (--instances 1 leaves this out)';
  if ('connection' in evidence)
    return evidence.connection === 'hangs'
      ? `froze ${evidence.names}, and then dropped its responses without an error`
      : `replaced some responses of ${evidence.names} with a connection reset`;
  const ofDisk = evidence.isWiped ? ', and emptied its local disk' : '';
  if (evidence.allInstances) return `${verbs[kind]} all instances of the service${ofDisk}`;
  if ('instance' in evidence) return `${verbs[kind]} instance ${evidence.instance} of the service${ofDisk}`;
  if (evidence.of === 'input')
    return `wrote ${oddRecordNames[evidence.is as OddRecordKind]} to ${evidence.source}, at offset ${evidence.offset}`;
  return verbs[kind] && `${verbs[kind]} ${nameTargets(fault)}`.trim();
}

/** The evidence has the new size of each topic. It is empty if the topics must not grow. */
function describeGrowth(evidence: Evidence): string {
  const topics = Object.keys(evidence).flatMap((key) => /^(\S+) partitions$/.exec(key)?.[1] ?? []);
  return topics.length === 0 ? 'added no partitions' : `added partitions to ${joinWithAnd(topics)}`;
}

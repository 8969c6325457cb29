import { formatCount, pluralize } from '../../../base/text/words.ts';
import { broken, heldIfCaughtUp, type ServiceGuarantee } from './guarantee.ts';

export const noStuckPartition = {
  id: 'no-stuck-partition',
  subject: 'whether a partition of your service gets stuck',
  field: 'late',
  nameViolations: () => ['stuck'],
  explainedBy: ['damage', 'endless-wait', 'wait'],
  remedy: {
    action: 'Find out why the records wait',
    advice:
      'They are still in Kafka, so they are not lost. Look for a blocked handler, or a partition that stays paused, in your code and in your framework. If the service is meant to wait for so long, as for a retry, raise --patience.',
  },
  judge(records, evidence) {
    const { state, late, causes } = records;
    if (state !== 'stuck') return heldIfCaughtUp(records, 'each partition resumed');
    const { waiting = [] } = evidence ?? {};
    const [first] = waiting;
    const place = first && `offset ${formatCount(first.offset)} of ${first.source}`;
    const isNew = causes.some(({ kind }) => kind === 'unread-partitions' || kind === 'fixed-partitions');
    const stop = records.results === 'none' ? 'stopped committing' : 'stopped producing output';
    const symptom = isNew ? 'did not read the new partitions' : stop;
    const finding = place
      ? `left ${pluralize(waiting.length, 'input')} waiting, the first at ${place}`
      : symptom;
    return broken(Math.max(1, late), finding);
  },
} as const satisfies ServiceGuarantee;

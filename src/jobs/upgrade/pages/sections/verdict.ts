/** The verdict in whole sentences: what the reader may do, and why. */

import { pluralize } from '../../../../base/text/words.ts';
import { modeNames } from '../../../../model/cluster/mode.ts';
import { verdictWords } from '../../../../reports/run/verdict-word.ts';
import { changesTitle, listBlockers } from '../../checks/preflight.ts';
import type { Rehearsal } from '../../checks/rehearsal.ts';
import { endSentence } from '../sentences.ts';
import { listRequiredChanges } from './changes.ts';

export interface Verdict {
  /** "Go, Kafka 3.9.2 to 4.3.1 in KRaft". */
  title: string;
  /** What the reader may do. */
  conclusion: string;
  grounds: string[];
}

export function writeVerdict(rehearsal: Rehearsal): Verdict {
  return {
    title: `${verdictWords[rehearsal.verdict]}, ${nameRehearsal(rehearsal)}`,
    conclusion: conclude(rehearsal),
    grounds: listGrounds(rehearsal),
  };
}

/**
 * "Kafka 3.9.2 to 4.3.1 in KRaft", "ZooKeeper to KRaft on Kafka 3.9.2, with a rollback after dual-write, then
 * to 4.3.1".
 */
export function nameRehearsal({
  request,
  endsOnOldVersion,
}: Pick<Rehearsal, 'request' | 'endsOnOldVersion'>): string {
  const { from, via = from, to, rollbackAfter, mode } = request;
  if (mode !== 'zk-to-kraft') {
    return `Kafka ${from} to ${to}${endsOnOldVersion ? ' and back' : ''} ${mode === 'zk' ? 'with' : 'in'} ${modeNames[mode]}`;
  }
  const rollback = rollbackAfter === undefined ? '' : `, with a rollback after ${rollbackAfter}`;
  const start =
    via === from ? `ZooKeeper to KRaft on Kafka ${from}` : `Kafka ${from} to ${via}, then ZooKeeper to KRaft`;
  return `${start}${rollback}${to === via ? '' : `, then to ${to}`}`;
}

function conclude(rehearsal: Rehearsal): string {
  const { verdict, request } = rehearsal;
  const subject = request.mode === 'zk-to-kraft' ? 'the migration' : 'the upgrade';
  const { length } = listRequiredChanges(rehearsal);
  const changes = `the ${length === 1 ? 'change' : pluralize(length, 'change')} under "${changesTitle}"`;
  if (verdict === 'go')
    return length === 0
      ? `The rehearsal succeeded, so ${subject} can go ahead.`
      : `The rehearsal succeeded, but ${subject} can go ahead only with ${changes}.`;
  if (verdict === 'no-go')
    return `Do not start ${subject}.${length === 0 ? '' : ` It needs ${changes}, and a new rehearsal.`}`;
  const besides = length === 0 ? '' : ` In any case, ${subject} needs ${changes}.`;
  return `The rehearsal does not show whether ${subject} is safe, so rehearse again before you approve it.${besides}`;
}

function listGrounds({ request, report, reasons, otherAttempts }: Rehearsal): string[] {
  const { length } = listBlockers(request.configuration?.preflight);
  if (report === null && length > 0)
    return [
      `The check of your files found ${pluralize(length, 'blocking problem')}, so no cluster was started.`,
    ];
  return [
    ...reasons.map(endSentence),
    ...otherAttempts.map((other) =>
      [
        `The verdict of another attempt was ${verdictWords[other.verdict]}.`,
        ...other.reasons.map(endSentence),
      ].join(' '),
    ),
  ];
}

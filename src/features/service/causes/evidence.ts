/**
 * The evidence in which causes are looked for. Offsets come only from the model of progress, which the
 * timeline of the report draws too. The requests add what failed or was slow, if kafka-chaos has seen them.
 */

import { memoizeByObject } from '../../../base/memoize.ts';
import type { WaitingInput } from '../events.ts';
import type { GroupHistory } from '../measure/group-history.ts';
import type { HandlerHistory } from '../measure/handler-history.ts';
import type { KafkaHistory } from '../measure/kafka-history.ts';
import type { JudgedInput, OutputGap } from '../measure/ledger.ts';
import type { RequestHistory, WireHistory } from '../measure/wire-history.ts';
import type { ServiceProgress } from '../progress/progress.ts';

export interface RecordedEvidence extends GroupHistory, HandlerHistory, KafkaHistory {
  /** In the order in which they were sent. */
  inputs: readonly JudgedInput[];
  lost: readonly JudgedInput[];
  stalls: readonly OutputGap[];
  /** Whether an input partition has stopped. */
  isStuck: boolean;
  /** Inputs that wait although their partitions have gone on, such as those in a retry topic. */
  waiting?: readonly WaitingInput[] | undefined;
  /** The topic behind the HTTP API, if it is known. */
  relay?: string | undefined;
  /** Whether an API or a command took the inputs, so that kafka-chaos did not write them to a topic. */
  hasApiOrCommandInput?: boolean;
  isExactlyOnce: boolean;
  reordered: readonly JudgedInput[];
  outputTopics: readonly string[];
  /** When the first fault began. */
  faultNs: number;
  /** When the last fault was healed. */
  healedNs: number;
  /** When the last input was sent. */
  endNs: number;
  wire: WireHistory | undefined;
}

export interface CauseEvidence extends Omit<RecordedEvidence, 'wire'> {
  progress: ServiceProgress;
  wire: RequestHistory | undefined;
}

export type WireEvidence = CauseEvidence & { wire: RequestHistory };

/** The result of a key does not always show what happened to which input. */
export function dropGuesses(evidence: RecordedEvidence): RecordedEvidence {
  const { results, inputs, lost } = evidence;
  const goneBack = lost.filter(({ isDeleted, isOverwritten }) => isDeleted || isOverwritten);
  if (results === 'count-per-key')
    return { ...evidence, lost: goneBack, inputs: inputs.map((each) => ({ ...each, secondNs: undefined })) };
  if (results !== 'last-per-key') return evidence;
  // If no key lacks its result altogether, older inputs may have overwritten the missing ones unseen.
  const keys = new Set(inputs.flatMap(({ key, copies }) => (copies > 0 ? key : [])));
  return lost.every(({ key }) => keys.has(key)) ? { ...evidence, lost: goneBack } : evidence;
}

const hasRequests = (evidence: CauseEvidence): evidence is WireEvidence => evidence.wire !== undefined;

/** Makes a search that needs the service's requests. It runs once, however many causes share it. */
export const searchRequests = <Result>(search: (evidence: WireEvidence) => Result) =>
  memoizeByObject((evidence: CauseEvidence) => (hasRequests(evidence) ? search(evidence) : undefined));

/** Whether only the service decided what it committed, and when it left its group. */
export const isGroupUndisturbed = ({ hasClusterFault, hasGroupRequestFault }: CauseEvidence): boolean =>
  !hasClusterFault && !hasGroupRequestFault;

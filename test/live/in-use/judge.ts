/** Compares the answer of `watch` with the right one, and with what the independent client saw. */
import type { Change, Verdict } from './changes/change.ts';
import { everyMs, type TopicTruth } from './independent-client.ts';
import { type Answer, getOutageMs } from './run-watch.ts';

export interface Observed {
  answer: Answer;
  truth: TopicTruth[];
  hasSameController: boolean;
}

const exitStatuses: Record<Verdict, number> = { go: 0, 'no change': 2, 'no-go': 1, inconclusive: 2 };

export const formatSeconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

/** The gap between two acknowledgements includes up to one interval in which no write was waiting. */
function isClose(outageMs: number, gapMs: number, { writeLatencyMs = 0 }: Change): boolean {
  const toleranceMs = Math.max(500, 0.1 * gapMs) + writeLatencyMs;
  return outageMs >= gapMs - everyMs - toleranceMs && outageMs <= gapMs + toleranceMs;
}

/** @returns all that is wrong, in words */
export function listMistakes(change: Change, { answer, truth, hasSameController }: Observed): string[] {
  const { run, status, firstLine, text, output } = answer;
  const verdicts: Verdict[] = change.undecidable === undefined ? [change.verdict].flat() : ['inconclusive'];
  const exitStatus = exitStatuses[verdicts.find((each) => each === run?.decision?.verdict) ?? verdicts[0]!];
  const { verdict, reasons = [] } = run?.decision ?? {};
  const probedMs = run?.produce.longestMs ?? 0;
  const mistakes = [
    !verdicts.some((each) => each === verdict) && `the verdict is ${verdict ?? 'missing'}`,
    status !== exitStatus && `the exit status is ${status} instead of ${exitStatus}`,
    ...(change.reasons ?? []).map(
      (pattern) => !reasons.some((reason) => pattern.test(reason)) && `no reason matches ${pattern}`,
    ),
    change.firstLine?.test(firstLine) === false && `the first line does not match ${change.firstLine}`,
    ...(change.says ?? []).map((pattern) => !pattern.test(text) && `the answer does not match ${pattern}`),
    /kafkajs/i.test(output) && !change.options?.includes('kafkajs') && 'the output mentions kafkajs',
    change.keepsController === true && !hasSameController && 'the active controller resigned',
    probedMs < (change.probedOutageMs ?? 0) &&
      `the topic of the watch stopped for only ${formatSeconds(probedMs)}`,
    ...truth.map(({ topic, gapMs }) => {
      const outageMs = getOutageMs(run, topic);
      if (isClose(outageMs, gapMs, change) || change.incomparable !== undefined) return false;
      return `the outage of ${topic} is ${formatSeconds(outageMs)} instead of ${formatSeconds(gapMs)}`;
    }),
    // This is a mistake of the test: the change did not do what its verdict assumes.
    ...truth.map(({ topic, lost }) => {
      if (change.loses?.includes(topic)) return !(lost > 0) && `test: ${topic} should have lost records`;
      return lost > 0 && `test: ${topic} should not have lost records`;
    }),
  ];
  return mistakes.filter((each) => each !== false);
}

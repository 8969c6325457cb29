/** Compares the answer of `watch` with the right one, and with what the independent client saw. */
import type { Finding } from '../../../src/jobs/watch/evidence/finding.ts';
import type { Change, FindingPattern, Verdict } from './changes/change.ts';
import { everyMs, type TopicTruth } from './independent-client.ts';
import { type Answer, getOutageMs, type Run } from './run-watch.ts';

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

const listVerdicts = ({ undecidable, verdict }: Change): Verdict[] =>
  undecidable === undefined ? [verdict].flat() : ['inconclusive'];

function matches(pattern: FindingPattern, { statement, state, text }: Finding): boolean {
  const isNamed = (name: string) => text.includes(name);
  return (
    (pattern.statement ?? statement) === statement &&
    (pattern.states?.includes(state) ?? true) &&
    (pattern.names?.every(isNamed) ?? true) &&
    !pattern.otherThan?.some(isNamed)
  );
}

/** @returns all that is wrong, in words */
export function listMistakes(change: Change, { answer, truth, hasSameController }: Observed): string[] {
  const { run, status, output } = answer;
  const verdicts = listVerdicts(change);
  const exitStatus = exitStatuses[verdicts.find((each) => each === run?.decision?.verdict) ?? verdicts[0]!];
  return [
    ...listMistakesOfRun(change, run, truth),
    status !== exitStatus && `the exit status is ${status} instead of ${exitStatus}`,
    /kafkajs/i.test(output) && !change.options?.includes('kafkajs') && 'the output mentions kafkajs',
    change.keepsController === true && !hasSameController && 'the active controller resigned',
  ].filter((each) => each !== false);
}

/** @returns the mistakes that a history shows too */
export function listMistakesOfRun(change: Change, run: Run | undefined, truth: TopicTruth[]): string[] {
  const { fails = [], blames = [], finds = [], neverFinds = [], lists } = change;
  const { verdict, reasons = [], checklist = [] } = run?.decision ?? {};
  const { findings = [], changed = [] } = run?.change ?? {};
  const failed = checklist.filter(({ passed }) => passed === false).map(({ id }) => id);
  const probedMs = run?.produce.longestMs ?? 0;
  const mistakes = [
    !listVerdicts(change).some((each) => each === verdict) && `the verdict is ${verdict ?? 'missing'}`,
    ...fails.map((id) => !failed.includes(id) && `${id} is not among the failed checks [${failed}]`),
    ...blames.map((name) => !reasons.some((reason) => reason.includes(name)) && `no reason names ${name}`),
    ...finds.map(
      (pattern) =>
        !findings.some((each) => matches(pattern, each)) && `no finding matches ${JSON.stringify(pattern)}`,
    ),
    ...findings.map(
      (each) => neverFinds.some((pattern) => matches(pattern, each)) && `a finding is untrue: ${each.text}`,
    ),
    lists !== undefined && !changed.some((each) => each.includes(lists)) && `no difference names ${lists}`,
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

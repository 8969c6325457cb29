/** The causes of a failed run, printed while the night goes on. */
import { renderTerminal } from '../../base/document/terminal.ts';
import { type DiagnosedCause, occursIn } from '../../judge/diagnosis/cause.ts';
import { diagnose } from '../../judge/diagnosis/diagnose.ts';
import type { Result, Results } from '../../judge/formats/suite-json.ts';
import { hasAnswer } from '../objectives/answer.ts';
import { describeCauses } from '../objectives/causes.ts';
import { showCause } from '../objectives/text.ts';

/** @returns a function that describes the causes of a result, and explains each cause only once */
export function trackFindings(about: Omit<Results, 'results'>, folder: string): (result: Result) => string[] {
  /** The experiment with which each cause was explained. */
  const explained = new Map<string, string>();
  const describe = (cause: DiagnosedCause, result: Result): string => {
    // Remarks on the settings can wait for the answer. Without settings, they are the only advice.
    const brief = cause.changes.length > 0 ? { ...cause, remarks: [] } : cause;
    const worded = describeCauses([brief], { results: [result] })[0]!;
    const news = [cause, ...cause.includes].filter(({ id }) => !explained.has(id));
    for (const { id } of news) explained.set(id, result.experiment);
    const evidence = [
      ...worded.evidence.slice(0, 1),
      `For the details, see ${explained.get(cause.id)} above.`,
    ];
    return renderTerminal(showCause(news.length > 0 ? worded : { ...worded, evidence, advice: [] }, folder));
  };
  return (result) => {
    const night = { ...about, results: [result] };
    if (!hasAnswer(night)) return [];
    const own = diagnose(night).causes.filter((cause) => occursIn(cause, result));
    return own.map((cause) => describe(cause, result));
  };
}

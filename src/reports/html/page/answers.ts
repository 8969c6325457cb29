/** What happened to the user's own application and pipeline, in one line each. Every page shows this before the probe. */
import { isOngoing } from '../../../history/measures/outages.ts';
import { formatCount, formatDuration, pluralize } from '../../../text/words.ts';
import { hasEarlyAppOutage, hasUnjudgedAppOutage } from '../../../features/app/summary.ts';
import type { PageRun } from '../page-data.ts';
import { type Child, h } from './dom.ts';

interface Answer {
  subject: string;
  text: string;
  note?: string | undefined;
  /** Users would have noticed it, whether or not the run passed. */
  isHarmed: boolean;
}

export function listAnswers(run: PageRun): Answer[] {
  const { app, pipeline } = run;
  return [
    ...(pipeline === null ? [] : [{ subject: 'Pipeline', ...answerPipeline(pipeline) }]),
    ...(app === null ? [] : [{ subject: 'Your application', ...answerApp(app, run) }]),
  ];
}

function answerApp(app: NonNullable<PageRun['app']>, run: PageRun): Omit<Answer, 'subject'> {
  const { longestMs, unavailableMs, partitions } = app;
  if (longestMs === null) return { text: 'not measured', isHarmed: false };
  if (longestMs === 0) return { text: 'no outage', isHarmed: false };
  const { length } = partitions.flatMap(({ windows }) => windows);
  const total = `${isOngoing(app) ? 'at least ' : ''}${formatDuration(unavailableMs ?? longestMs)}`;
  const notes = [
    length > 1 && `The longest of ${length} outages lasted ${formatDuration(longestMs)}.`,
    hasEarlyAppOutage(run) && 'The application already had an outage before the fault.',
    isOngoing(app) && 'The application had not recovered when the run ended.',
    hasUnjudgedAppOutage(run) &&
      'No limit is set, so this outage cannot fail the run. Set one with --max-outage.',
  ];
  return {
    text: `unavailable for ${total}${length > 1 ? ' in total' : ''}`,
    note: notes.filter(Boolean).join(' '),
    isHarmed: true,
  };
}

function answerPipeline(pipeline: NonNullable<PageRun['pipeline']>): Omit<Answer, 'subject'> {
  const { inputs, state, lost, late, malformed, duplicated, reordered, aborted, problems } = pipeline;
  if (inputs === 0) return { text: 'not checked, because no input record was written', isHarmed: false };
  const counts: [count: number | null, finding: string][] = [
    [lost, 'lost'],
    [late, 'still missing'],
    [malformed, 'malformed in the output'],
    [duplicated, 'duplicated'],
    [pipeline.anyOrder ? 0 : reordered, 'out of order'],
  ];
  const findings = [
    ...(state === 'caught-up' ? [] : [state === 'stuck' ? 'stuck' : 'not caught up']),
    ...counts
      .filter(([count]) => count)
      .map(
        ([count, finding], i) =>
          `${formatCount(count!)}${i === 0 ? ` of ${pluralize(inputs, 'input')}` : ''} ${finding}`,
      ),
    ...(pipeline.lostByKafka ? [`${pluralize(pipeline.lostByKafka, 'input')} lost by Kafka`] : []),
    ...(aborted ? [`${pluralize(aborted, 'aborted input')} processed`] : []),
    ...(state === 'caught-up' && problems?.length
      ? [`your check found ${pluralize(problems.length, 'problem')}`]
      : []),
  ];
  const intact =
    problems === null
      ? `${pluralize(inputs, 'input')} processed exactly once`
      : `your check accepted the output of ${pluralize(inputs, 'input')}`;
  const allowed =
    duplicated > 0 && pipeline.expect === 'at-least-once'
      ? 'At-least-once processing allows duplicates. '
      : '';
  return {
    text: findings.join(', ') || intact,
    note: `${allowed}The longest pause in the output was ${formatDuration(pipeline.silenceMs)}.`,
    isHarmed: findings.length > 0,
  };
}

/** In large type. */
export function answerList(run: PageRun | undefined): Child {
  const items = (run === undefined ? [] : listAnswers(run)).map(({ subject, text, note, isHarmed }) =>
    h(
      'div',
      h('dt', subject),
      h('dd', h('b', { class: isHarmed ? 'harmed' : '' }, text), note && h('small', note)),
    ),
  );
  return items.length > 0 && h('dl', { class: 'answers' }, ...items);
}

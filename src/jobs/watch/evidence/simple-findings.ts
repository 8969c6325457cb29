/** The findings that follow from a single event, and so need no state. */

import { formatDuration } from '../../../base/text/words.ts';
import type { EventBody } from '../../../model/history/entry.ts';
import type { NewClient, WatchFacts } from '../events.ts';
import { nameBrokers } from '../names.ts';
import { type Finding, notChecked, type StatementName } from './finding.ts';

export function listEventFindings(event: EventBody): Finding[] {
  if (event.kind === 'operator-warning')
    return [{ statement: 'operator', state: 'noted', text: `Strimzi's operator warns: ${event.quote}` }];
  if (event.kind === 'ca-renewed') {
    const reason =
      'kafka-chaos loaded it during the change, and clients with only the old CA cannot reconnect';
    return [notChecked('new-clients', 'whether your clients trust the new CA', reason)];
  }
  if (event.kind !== 'unprobed-brokers') return [];
  const { brokers, reason } = event;
  const statement = 'brokers-measured';
  if (brokers.length === 0) return [{ statement, state: 'proved', text: '' }];
  return [notChecked(statement, `writes to ${nameBrokers(brokers)}`, reason)];
}

/** @param isHealthy if not, a broker that does not answer says nothing new */
export function judgeNewClient({ result, hasLogin, error }: NewClient, isHealthy: boolean): Finding {
  const statement = 'new-clients';
  const verb = hasLogin ? 'log in' : 'connect';
  if (result === 'connected') return { statement, state: 'proved', text: `new clients can ${verb}` };
  if (result === 'refused')
    return { statement, state: 'broken', text: `a new client cannot ${verb}: ${error}` };
  if (result === 'untested')
    return { statement, state: 'unknown', text: `a new client could not be tested, because ${error}` };
  if (isHealthy) return { statement, state: 'broken', text: `a new client cannot connect: ${error}` };
  return { statement, state: 'not-checked', text: 'new clients', reason: error };
}

/** In a longer pause, somebody can stop a group, reset its offsets and start it again. */
const resetTakesMs = 10_000;

/** What the login, the brokers, the size of the cluster or its health hide. */
export function listUnchecked(
  { visible, unsupported }: WatchFacts,
  isHealthy: boolean,
  groupPauseMs: number,
): Finding[] {
  const explainInvisible = (what: string): string =>
    `the Kafka user does not have Describe permission on all ${what}`;
  const unhealthy = !isHealthy && 'the cluster is not healthy, so clients may be unable to resume';
  const gaps: [text: string, reason: string | false | undefined, ...statements: StatementName[]][] = [
    [
      'whether the offsets of a group were reset during the change',
      groupPauseMs > resetTakesMs &&
        `the cluster has so many committed offsets that they are polled only every ${formatDuration(groupPauseMs)}`,
      'groups-resume',
    ],
    ['your producers', unhealthy, 'writes-resume'],
    ['your consumer groups', unhealthy, 'groups-resume'],
    [
      'your topics',
      !visible.allTopics && explainInvisible('topics'),
      'topic-records',
      'unread-records',
      'writes-resume',
    ],
    [
      'your consumer groups',
      unsupported.groups ?? (!visible.allGroups && explainInvisible('groups')),
      'groups-resume',
      'unread-records',
    ],
    ['the test records on followers', unsupported.followers, 'topic-records'],
  ];
  return gaps.flatMap(([text, reason, ...statements]) =>
    reason ? statements.map((statement) => notChecked(statement, text, reason)) : [],
  );
}

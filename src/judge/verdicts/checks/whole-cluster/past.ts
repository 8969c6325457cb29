import { formatCount, formatDuration, joinWithAnd, pluralize } from '../../../../base/text/words.ts';
import type { PastFindings } from '../../../../model/history/measures/whole-cluster/past.ts';
import type { Origin } from '../../../../model/history/past.ts';
import { held, notChecked, weighEvidence } from '../../../extensions/check.ts';
import { adviceOnDefect, defineClusterCheck } from './define.ts';

export const pastIsKept = defineClusterCheck({
  id: 'past-is-kept',
  title: 'Every replica has kept the records and settings of the past',
  subject: 'records',
  judge({ past }) {
    if (past === undefined) return undefined;
    const { problems, reusedProducerIds, replicas, acknowledged, hanging = [] } = past;
    const failures = [
      ...describeReuse(reusedProducerIds),
      ...describeHanging(hanging),
      ...problems.map(describeProblem),
    ];
    const doubts = past.unread.slice(0, 1);
    if (failures.length > 0 || doubts.length > 0)
      return {
        ...weighEvidence(failures, doubts),
        finding: [...failures, ...doubts].join('; '),
        advice: adviceOnDefect,
      };
    if (replicas === 0) return notChecked('the run ended early');
    return {
      ...held(`${formatCount(acknowledged)} keyed and transactional records, all intact`),
      claims: ['every replica kept the reassigned partitions and the keyed records'],
    };
  },
});

const describeReuse = ([first, ...others]: readonly number[]): string[] => {
  const more = others.length === 0 ? '' : ` and ${pluralize(others.length, 'other id')}`;
  return first === undefined ? [] : [`Kafka gave the producer id ${first}${more} to a second producer`];
};

const describeHanging = (partitions: readonly string[]): string[] =>
  partitions.length === 0
    ? []
    : [
        `a transaction never got its marker in ${joinWithAnd(partitions)}, so it hangs and blocks read_committed consumers`,
      ];

/** What a key is, and the rest of its description. */
const names: Record<Origin, [noun: string, rest: string]> = {
  'moved replica': ['record', 'of a partition that was reassigned'],
  'added partition': ['record', 'of a partition that was added later'],
  'topic created again': ['record', 'of a topic that was deleted and created again'],
  'old record': ['old record', 'within the retention time'],
  'compacted key': ['key', 'of a compacted topic'],
  'new producer': ['record', 'of new idempotent producers'],
  transaction: ['record', 'of transactions'],
  'dynamic setting': ['dynamic setting', 'of all brokers'],
  'remote segment': ['record', 'of a topic with tiered storage'],
};

function describeProblem({ is, origin, count, nodes }: PastFindings['problems'][number]): string {
  const [noun, rest] = names[origin];
  const where = nodes.length === 0 ? 'the cluster' : joinWithAnd(nodes);
  if (is === 'lost') return `${where} lost ${pluralize(count, noun)} ${rest}`;
  if (is === 'revived') return `${pluralize(count, `deleted ${noun}`)} ${rest} came back on ${where}`;
  if (is === 'aborted')
    return `${where} served ${pluralize(count, noun)} of aborted transactions as committed`;
  return `${where} lacked ${pluralize(count, noun)} of transactions whose other records are visible`;
}

type Stall = PastFindings['stalls'][number];

export const workContinues = defineClusterCheck({
  id: 'work-continues',
  title: 'Transactions, new producers and reassignments work',
  subject: 'replicas',
  judge({ past }) {
    if (past === undefined) return undefined;
    const {
      kafka = [],
      machine = [],
      start = [],
    } = Object.groupBy(past.stalls, ({ when, causedBy }) => (when === null ? 'start' : causedBy));
    const gaps = start.map(({ work, error }) => ({
      subject: work,
      reason: `they failed before the first step (${error})`,
    }));
    // Later stalls usually have the same cause.
    const isNew = ({ work }: Stall): boolean => start.every((each) => each.work !== work);
    const failures = kafka.filter(isNew).slice(0, 1).map(describeStall);
    const doubts = machine
      .slice(0, 1)
      .map((each) => `${describeStall(each)}, while the test machine had no free CPU`);
    return {
      ...weighEvidence(failures, doubts, gaps.length > 0 ? 'not-checked' : 'held'),
      finding:
        [...failures, ...doubts, ...gaps.map(({ subject }) => `${subject} were not checked`)].join('; ') ||
        'yes',
      claims:
        past.stalls.length === 0 && past.replicas > 0
          ? [
              'transactions and new idempotent producers worked',
              ...(past.tiered ? ['segments moved to the remote store, and were read from there'] : []),
            ]
          : [],
      gaps,
      advice: adviceOnDefect,
    };
  },
});

const describeStall = ({ work, when, forMs, error, logged }: Stall): string =>
  `${when}, ${work} still failed after ${formatDuration(forMs)} (${error})${logged === null ? '' : `, and ${logged.node} logged ${logged.error}`}`;

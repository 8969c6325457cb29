/** The files with which a team applies a plan: the input of Kafka's tools, and the commands in order. */
import { sum } from 'd3-array';
import { formatCommand } from '../../../base/format-command.ts';
import { formatCount } from '../../../base/text/words.ts';
import { type Assessment, stepsName } from '../../../judge/formats/risks.ts';
import type { RealTopic } from '../real-topics.ts';
import { countLoads } from './place-replicas.ts';
import type { Plan, TopicPlan } from './prove-plan.ts';

export const reassignmentName = 'reassignment.json';
export const batchesFolder = 'reassignment-batches';

/** A partition occupies its old and its new brokers until it has moved, and all share one throttle. */
const partitionsPerBatch = 200;
/** The value of the example in Kafka's documentation. */
const throttleBytesPerSecond = 50_000_000;
const server = '--bootstrap-server HOST:9092';

/** @returns undefined if no replica moves */
export function measurePlan({ proved }: Plan): Assessment['reassignment'] {
  const partitions = sum(proved.values(), ({ reassigned }) => reassigned.length);
  const newReplicas = sum(proved.values(), (plan) => plan.newReplicas);
  return partitions === 0 ? undefined : { newReplicas, batches: Math.ceil(partitions / partitionsPerBatch) };
}

/** @returns the texts by their relative paths */
export function formatPlanFiles(plan: Plan, topics: readonly RealTopic[]): Record<string, string> {
  // Without its partitions, a topic gets no new replicas here, so a higher minimum would stop its writes.
  const plans = [...plan.proved.values()].filter(({ topic }) => topic.partitions.length > 0);
  const lines = plans
    .flatMap(({ reassigned }) => reassigned)
    .map(({ topic, index, replicas }) =>
      JSON.stringify({ topic, partition: index, replicas: replicas.map(Number) }),
    );
  if (lines.length === 0) return {};
  const whole = { [reassignmentName]: formatReassignment(lines) };
  const batches = lines.length > partitionsPerBatch ? formatBatches(lines) : whole;
  const steps = formatSteps(plans, Object.keys(batches));
  return { [stepsName]: `${steps}\n\n${formatLoads(plan, topics)}\n`, ...whole, ...batches };
}

const formatReassignment = (lines: readonly string[]): string =>
  `{"version":1,"partitions":[\n${lines.join(',\n')}\n]}\n`;

function formatBatches(lines: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    Array.from({ length: Math.ceil(lines.length / partitionsPerBatch) }, (_, i) => [
      `${batchesFolder}/${String(i + 1).padStart(4, '0')}.json`,
      formatReassignment(lines.slice(i * partitionsPerBatch, (i + 1) * partitionsPerBatch)),
    ]),
  );
}

interface Step {
  title: string;
  text: string[];
  commands: string[];
}

function formatSteps(plans: readonly TopicPlan[], files: readonly string[]): string {
  const sections = listSteps(plans, files)
    .filter(({ commands }) => commands.length > 0)
    .map(({ title, text, commands }, i) => [
      `## ${i + 1}. ${title}`,
      '',
      ...text,
      '',
      '```sh',
      ...commands,
      '```',
    ]);
  const introduction = [
    '# How to apply the reassignment',
    '',
    'Run these commands one at a time, in this folder. Replace HOST:9092 with the address of a broker, and add',
    '`--command-config` if it needs a login. If Strimzi or Terraform manages a topic, change its settings there.',
  ];
  return [introduction, ...sections].map((lines) => lines.join('\n')).join('\n\n');
}

function listSteps(plans: readonly TopicPlan[], files: readonly string[]): Step[] {
  const reassign = `kafka-reassign-partitions.sh ${server}`;
  const setMinIsr = ({ name }: RealTopic, value: number): string =>
    `kafka-configs.sh ${server} --alter --entity-type topics --entity-name ${formatCommand([name])} --add-config min.insync.replicas=${value}`;
  const ofBatches = `Complete each batch before you start the next. ${reassignmentName} has all batches in one file, for review.`;
  return [
    {
      title: 'Wait until no other reassignment is in progress',
      text: [
        'If you cancel one, or if your brokers or topics have changed, read your cluster again to get a new plan.',
      ],
      commands: [`${reassign} --list`],
    },
    {
      title: 'Lower min.insync.replicas',
      text: [
        'These topics need all of their replicas for a write. From now on, Kafka can acknowledge a record that has',
        'only this many copies.',
      ],
      commands: plans
        .filter(({ topic, interimMinIsr }) => interimMinIsr < topic.minIsr)
        .map(({ topic, interimMinIsr }) => setMinIsr(topic, interimMinIsr)),
    },
    {
      title: 'Reassign the partitions',
      text: [
        'The throttle is in bytes per second for each broker. Choose a value that your network can spare, and that is',
        'above the rate at which producers write. Save the assignment that `--execute` prints, for a rollback.',
        'Repeat `--verify` until every partition is completed: only then does it remove the throttle.',
        ...(files.length > 1 ? [ofBatches] : []),
      ],
      commands: files.flatMap((file) => [
        `${reassign} --reassignment-json-file ${file} --execute --throttle ${throttleBytesPerSecond}`,
        `${reassign} --reassignment-json-file ${file} --verify`,
      ]),
    },
    {
      title: 'Raise min.insync.replicas',
      text: ['Wait until the whole reassignment is complete. Otherwise, writes with acks=all fail.'],
      commands: plans
        .filter(({ minIsr, interimMinIsr }) => interimMinIsr < minIsr)
        .map(({ topic, minIsr }) => setMinIsr(topic, minIsr)),
    },
  ];
}

function formatLoads({ proved }: Plan, topics: readonly RealTopic[]): string {
  const before = countLoads(topics);
  const after = countLoads(topics.map((topic) => proved.get(topic.name)?.result ?? topic));
  const ids = [...new Set([...before.keys(), ...after.keys()])].sort((a, b) => Number(a) - Number(b));
  return [
    '## Replicas on each broker',
    '',
    'The plan counts replicas, and does not know their sizes. Check that these brokers have enough disk space.',
    '',
    '| broker | before | after |',
    '|---|---|---|',
    ...ids.map(
      (id) => `| ${id} | ${formatCount(before.get(id) ?? 0)} | ${formatCount(after.get(id) ?? 0)} |`,
    ),
  ].join('\n');
}

/** The reference of faults and their targets. */

import type { Fault } from '../../src/faults/fault.ts';
import { faults } from '../../src/faults/index.ts';
import { describeRequests, type ErrorCase, errorsByApi } from '../../src/model/cluster/broker-errors.ts';
import { linkTargetForms } from '../../src/model/cluster/link-targets.ts';
import { nodeTargetForms } from '../../src/model/cluster/targets.ts';
import { type Field, formatFieldTable } from './field-table.ts';
import { formatNames, formatPlainText, formatTable } from './markdown.ts';
import { describeField, formatValue, type Schema, toJson, toSentence } from './schema-field.ts';

const groups: Record<Fault['target'] | 'service', string> = {
  nodes: '### Faults of nodes\n\nTheir target is a [node target](#node-targets).',
  links: '### Faults of links\n\nTheir target is a [link target](#link-targets).',
  partition:
    '### Faults of a partition\n\nTheir target is a partition of the test topic, such as `{ partition: 0 }`.',
  cluster: '### Faults without a target',
  service:
    '### Faults of a service\n\nThey need a [service](../guides/services.md) with input and output, and take no target.',
};

const getGroup = ({ target, needsService }: Fault): keyof typeof groups =>
  needsService && target === 'cluster' ? 'service' : target;

function listParameters(fault: Fault): Field[] {
  const { properties = {}, required = [] } = toJson(fault.parameters);
  return Object.entries(properties as Record<string, Schema>).map(([name, schema]) =>
    describeField(name, schema, required.includes(name)),
  );
}

/** A long explanation is given only for the first fault that has the parameter. */
function referToFirstUse(field: Field, fault: Fault): Field {
  if (field.meaning.length < 80) return field;
  const first = faults.find((each) =>
    listParameters(each).some(({ name, meaning }) => name === field.name && meaning === field.meaning),
  )!;
  return first === fault ? field : { ...field, meaning: `As in [\`${first.kind}\`](#${first.kind}).` };
}

function describeFault(fault: Fault): string[] {
  const sentences = [
    formatPlainText(toSentence(fault.summary)),
    fault.defaultTarget && `Default target: \`${formatValue(fault.defaultTarget)}\`.`,
    fault.needsService &&
      getGroup(fault) !== 'service' &&
      'It needs a [service](../guides/services.md) with input and output.',
  ];
  const fields = listParameters(fault).map((field) => referToFirstUse(field, fault));
  return [`#### \`${fault.kind}\``, sentences.filter(Boolean).join(' '), formatFieldTable(fields)];
}

const formatTargets = (forms: readonly { form: string; summary: string }[]): string =>
  formatTable(
    ['target', 'meaning'],
    forms.map(({ form, summary }) => [`\`${form}\``, formatPlainText(summary)]),
  );

const effects = { appended: 'the broker has appended the data', 'member-removed': 'the member is removed' };

function describeError([name, errorCase]: [string, ErrorCase]): string {
  const requests = describeRequests(errorCase);
  const notes = [
    requests && `only requests ${requests}`,
    errorCase.effect && `**${effects[errorCase.effect]}**`,
  ];
  const note = notes.filter(Boolean).join('; ');
  return note === '' ? `\`${name}\`` : `\`${name}\` (${note})`;
}

const formatErrors = (): string =>
  formatTable(
    ['`api`', '`error`'],
    Object.entries(errorsByApi).map(([api, errors = {}]) => [
      api,
      Object.entries(errors).map(describeError).join(', '),
    ]),
  );

export const describeFaults = (): string[] => [
  `\`--fault-for\` cannot change the duration of ${formatNames(faults.flatMap(({ kind, isMomentary }) => (isMomentary ? kind : [])))}.`,
  ...[...Map.groupBy(faults, getGroup)].flatMap(([group, members]) => [
    groups[group],
    ...members.flatMap(describeFault),
  ]),
  '## Errors of requests',
  'The fault [`request`](#single-requests) can return these errors.',
  formatErrors(),
  '## Node targets',
  formatTargets(nodeTargetForms),
  '## Link targets',
  formatTargets(linkTargetForms),
];

/** The reference of experiments. Types, limits and defaults come from the schemas that validate them. */
import type ts from 'typescript';
import { z } from 'zod';
import { studySchema } from '../../src/jobs/sweep/study.ts';
import { experimentSchema } from '../../src/runner/experiment/experiment.ts';
import { stepKinds } from '../../src/runner/method.ts';
import type { StepKind } from '../../src/runner/steps/step.ts';
import { checker, listExports, readComment } from './declarations.ts';
import { type Field, formatFieldTable } from './field-table.ts';
import { describeField, type Schema, toJson, toSentence } from './schema-field.ts';

const faultFields: Record<string, Omit<Field, 'name'>> = {
  fault: { type: 'string', meaning: 'The name of a [fault](faults.md#all-faults).' },
  target: {
    type: 'string or object',
    meaning:
      '[Nodes](faults.md#node-targets), [links](faults.md#link-targets) or a partition. Most faults need it.',
  },
  with: { type: 'object', meaning: 'The parameters of the fault.' },
};

/** @param declared the same object as a TypeScript type, which has the comments */
function listFields(schema: Schema, declared?: ts.Type, prefix = ''): Field[] {
  if (schema.items) return listFields(schema.items as Schema, declared?.getNumberIndexType(), `${prefix}[]`);
  // A union has one member for each fault. They differ only in `faultFields`.
  const { properties = {}, required = [] } = schema.oneOf?.[0] ?? schema;
  return Object.entries(properties as Record<string, Schema>)
    .filter(([key]) => key !== 'do')
    .flatMap(([key, field]) => {
      const symbol = declared?.getProperty(key);
      const name = prefix === '' ? key : `${prefix}.${key}`;
      if ((prefix === '' || 'fault' in properties) && key in faultFields)
        return { ...faultFields[key]!, name: key === 'fault' ? name : `${name}?` };
      const row = describeField(name, field, required.includes(key));
      return [
        { ...row, meaning: (symbol && readComment(symbol)) || row.meaning },
        ...listFields(field, symbol && checker.getTypeOfSymbol(symbol).getNonNullableType(), name),
      ];
    });
}

function listFieldsOfExport(schema: z.ZodType, typeName: string): Field[] {
  const symbol = listExports('index').find(({ name }) => name === typeName)!;
  return listFields(toJson(schema), checker.getDeclaredTypeOfSymbol(symbol));
}

function describeStep({ kind, summary, schema, modes, nested }: StepKind): string[] {
  const sentences = [
    toSentence(summary),
    modes && `Modes: \`${modes.join('`, `')}\`.`,
    nested && `It takes other steps in \`${nested}\`.`,
  ];
  return [
    `### \`${kind}\``,
    sentences.filter(Boolean).join(' '),
    formatFieldTable(listFields(toJson(schema))),
  ];
}

export function describeExperimentFormat(): string[] {
  const withoutSteps = experimentSchema.extend({ method: z.array(z.object()) });
  const groups = Map.groupBy(
    listFieldsOfExport(withoutSteps, 'ExperimentInput'),
    ({ name }) => /^(\w+)[.[]/.exec(name)?.[1],
  );
  return [
    ...[...groups].flatMap(([parent, fields]) => [
      parent === undefined ? '## Fields' : `### \`${parent}\``,
      formatFieldTable(fields),
    ]),
    '## Steps',
    ...stepKinds.flatMap(describeStep),
    '## Studies',
    formatFieldTable(listFieldsOfExport(studySchema, 'StudyInput')),
  ];
}

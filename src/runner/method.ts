/**
 * The method of an experiment: its schema, its checks and its execution. The kinds of steps are in steps/.
 */

import { z } from 'zod';
import { HarnessError } from '../base/errors.ts';
import type { AddedSteps } from '../base/extension-types.ts';
import { programName } from '../base/program-name.ts';
import { suggestNames } from '../base/text/suggest.ts';
import { listNeeds } from '../faults/fault.ts';
import { findFault } from '../faults/index.ts';
import type { Need } from '../model/cluster/abilities/index.ts';
import { withAbilities } from '../model/cluster/cluster.ts';
import type { Topology } from '../model/cluster/topology.ts';
import type { CheckedUse } from './fault-use.ts';
import { createRandom } from './random.ts';
import * as registry from './steps/index.ts';
import { attempt, type Meanwhile, type StepContext, type StepKind } from './steps/step.ts';

type Kind = (typeof registry)[keyof typeof registry] | AddedSteps[keyof AddedSteps];

/** The fields with nested steps, in a checked experiment and in a file. */
interface Nested {
  meanwhile: { meanwhile?: Step[] | undefined };
  steps: { steps: Step[] };
}
interface NestedInput {
  meanwhile: { meanwhile?: StepInput[] | undefined };
  steps: { steps: StepInput[] };
}
type NestedOf<K, Fields> = K extends { nested?: infer Field extends keyof Fields }
  ? [Field] extends [never]
    ? unknown
    : Fields[Field]
  : unknown;
type StepOf<K> = K extends Kind ? z.output<K['schema']> & NestedOf<K, Nested> : never;
type InputOf<K> = K extends Kind ? z.input<K['schema']> & NestedOf<K, NestedInput> : never;

/** A step as an experiment file has it. */
export type StepInput = InputOf<Kind>;
/** The same with its defaults. */
export type Step = StepOf<Kind>;

/** Without the types of their schemas: give a kind only its own steps. */
export const stepKinds = Object.values(registry) as unknown as StepKind[];

export const stepSchema: z.ZodType<Step, StepInput> = z.lazy(() => {
  const nested = { meanwhile: z.array(stepSchema).optional(), steps: z.array(stepSchema).nonempty() };
  const schemas = stepKinds.map(({ schema, nested: field }) =>
    field === undefined ? schema : (schema as z.ZodObject).extend({ [field]: nested[field] }),
  );
  return z.discriminatedUnion('do', schemas as unknown as readonly [z.ZodObject], {
    error({ input }) {
      const name = String((input as { do?: unknown } | null)?.do);
      const names = stepKinds.map(({ kind }) => kind);
      return `"${name}" is not a known step; ${suggestNames(name, names) || `"${programName} list steps" shows all steps`}`;
    },
  });
}) as unknown as z.ZodType<Step, StepInput>;

export function findStepKind(step: Step): StepKind {
  return stepKinds.find(({ kind }) => kind === step.do)!;
}

export function nestedSteps(step: Step): readonly Step[] {
  const { steps, meanwhile } = step as Partial<Nested['steps'] & Nested['meanwhile']>;
  return steps ?? meanwhile ?? [];
}

/** Every step, with the steps inside of steps. */
export function allSteps(method: readonly Step[]): Step[] {
  return method.flatMap((step) => [step, ...allSteps(nestedSteps(step))]);
}

/** @returns why the method cannot run in a cluster of this topology, as a sentence; undefined if it can */
export function validateMethod(
  method: readonly Step[],
  topology: Topology,
  partitions: number,
): string | undefined {
  const { mode } = topology;
  for (const step of allSteps(method)) {
    const { modes = [mode], validate } = findStepKind(step);
    if (!modes.includes(mode)) return `${step.do}: not possible in mode ${mode}, only in ${modes.join(', ')}`;
    const problem = validate?.(step, topology, partitions);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

export function listFaults(method: readonly Step[]): CheckedUse[] {
  return allSteps(method).flatMap((step) => findStepKind(step).faults?.(step) ?? []);
}

/** What a cluster must be able to do for the faults of a method. */
export const listFaultNeeds = (method: readonly Step[]): Need[] =>
  listFaults(method).flatMap(({ fault, with: parameters }) => listNeeds(findFault(fault), parameters));

export const needsProxies = (method: readonly Step[]): boolean =>
  listFaultNeeds(method).some((ability) => ability === 'toxics' || ability === 'requests');

export function listVersions(method: readonly Step[]): string[] {
  const versions = allSteps(method).map((step) => findStepKind(step).kafkaVersion?.(step));
  return [...new Set(versions.filter((version) => version !== undefined))];
}

/** The names of the user's topics that the method creates. */
export function listSeededTopics(method: readonly Step[]): string[] {
  return allSteps(method).flatMap((step) => findStepKind(step).topics?.(step) ?? []);
}

export function replacesProcesses(method: readonly Step[]): boolean {
  return allSteps(method).some((step) => findStepKind(step).replacesProcesses);
}

/** Whether somebody else may end nodes while the method is executed. */
export const letsOthersEndNodes = (method: readonly Step[]): boolean =>
  allSteps(method).some((step) => findStepKind(step).endsNodes);

/** Replaces `repeat` and `random` by the steps that a run with this seed executes. */
export function expandMethod(method: readonly Step[], seed: number): Step[] {
  const random = createRandom(seed);
  const expand = (step: Step): Step[] => {
    const kind = findStepKind(step);
    const expandNested = () => nestedSteps(step).flatMap(expand);
    if (kind.expand !== undefined) return kind.expand(step, random, expandNested) as Step[];
    return ['meanwhile' in step ? replaceMeanwhile(step, expandNested()) : step];
  };
  return method.flatMap(expand);
}

export const replaceMeanwhile = (step: Step, meanwhile: Step[]): Step =>
  Object.assign({}, step, { meanwhile });

/** A line for a dry run, or one for each fault of a schedule. @param step of an expanded method */
export function describeStep(step: Step, topology: Topology): string {
  const meanwhile = nestedSteps(step).map((each) => describeStep(each, topology));
  const line = findStepKind(step).describe!(step, topology);
  return meanwhile.length === 0 ? line : `${line}; meanwhile ${meanwhile.join(', then ')}`;
}

/**
 * Executes the steps of an expanded method in order, until one fails.
 * @returns whether all succeeded
 * @throws UsageError if the experiment asks for something that Kafka refuses
 */
export async function executeSteps(
  steps: readonly Step[],
  context: StepContext,
  beforeStep?: (index: number) => Promise<void>,
): Promise<boolean> {
  for (const [index, step] of steps.entries()) {
    await beforeStep?.(index);
    if (!(await executeStep(step, context))) return false;
  }
  return true;
}

async function executeStep(step: Step, context: StepContext): Promise<boolean> {
  const kind = findStepKind(step);
  const [first, ...others] = nestedSteps(step);
  let running = Promise.resolve(true);
  const meanwhile: Meanwhile = {
    async start() {
      if (first === undefined) return;
      if (!(await executeStep(first, context)))
        throw new HarnessError('the first step in "meanwhile" failed');
      running = executeSteps(others, context);
      // An error is thrown by finish().
      running.catch(() => {});
    },
    finish: () => running,
  };
  if (kind.phase !== undefined) context.enter(kind.phase);
  try {
    const isDone = await attempt(context, { task: step.do }, () => {
      withAbilities(context.cluster, ...(kind.needs ?? []));
      return kind.execute!(step, context, meanwhile);
    });
    return (await meanwhile.finish()) && isDone;
  } finally {
    // Nothing may go on while an aborted run removes its cluster.
    await running.catch(() => {});
  }
}

import { z } from 'zod';
import { programName } from '../base/program-name.ts';
import { suggestNames } from '../base/text/suggest.ts';
import { type Catalogue, type FaultKind, faults, findFault, type ParametersOf } from '../faults/index.ts';
import {
  describeLinkSelection,
  describeLinkTarget,
  getNodeTargets,
  type LinkTarget,
  linkTarget,
  validateLinkTarget,
} from '../model/cluster/link-targets.ts';
import {
  describeNodeSelection,
  describeNodeTarget,
  type NodeTarget,
  nodeTarget,
  validateNodeTarget,
} from '../model/cluster/targets.ts';
import type { Topology } from '../model/cluster/topology.ts';

/** How an experiment writes the target of a fault. It depends on what the fault damages. */
interface TargetForms {
  nodes: NodeTarget;
  links: LinkTarget;
  partition: { partition: number };
}

interface TargetKind<Target> {
  schema: z.ZodType<Target>;
  /** @returns why a cluster does not have the target, as a sentence; undefined if it has */
  validate(target: Target, topology: Topology, partitions: number): string | undefined;
  describe(target: Target, topology: Topology): string;
}

const targetKinds: { [Kind in keyof TargetForms]: TargetKind<TargetForms[Kind]> } = {
  nodes: {
    schema: nodeTarget,
    validate: validateNodeTarget,
    describe(target, topology) {
      const [nodes, selection] = [describeNodeTarget(target), describeNodeSelection(target, topology)];
      return nodes === selection ? nodes : `${nodes} (${selection})`;
    },
  },
  links: {
    schema: linkTarget,
    validate: validateLinkTarget,
    describe: (target, topology) =>
      `${describeLinkTarget(target)} (${describeLinkSelection(target, topology)})`,
  },
  partition: {
    schema: z.strictObject({ partition: z.int().nonnegative() }),
    validate: ({ partition }, _, partitions) =>
      partition < partitions
        ? undefined
        : `there is no partition ${partition}: the topic has only ${partitions} partitions`,
    describe: ({ partition }) => `partition ${partition}`,
  },
};

/** As an experiment writes it. The other fields depend on the fault. */
export type FaultUse = {
  [F in Catalogue as F['kind']]: { fault: F['kind'] } & (F['target'] extends keyof TargetForms
    ? F extends { defaultTarget: object }
      ? { target?: TargetForms[F['target']] }
      : { target: TargetForms[F['target']] }
    : unknown) &
    (Record<never, never> extends ParametersOf<F['kind']>
      ? { with?: ParametersOf<F['kind']> }
      : { with: ParametersOf<F['kind']> });
}[FaultKind];

/** The same after validation, with all parameters. */
export interface CheckedUse {
  fault: FaultKind;
  target?: TargetForms[keyof TargetForms];
  with: Record<string, unknown>;
}

/** @param fields further fields beside those of the fault */
export function useSchema<Fields extends z.ZodRawShape>(
  fields: Fields,
): z.ZodType<z.output<z.ZodObject<Fields>> & CheckedUse, z.input<z.ZodObject<Fields>> & FaultUse> {
  return z.lazy(() => combineFaults(fields)) as never;
}

function combineFaults(fields: z.ZodRawShape): z.ZodType {
  const schemas = faults.map(({ kind, target, defaultTarget, parameters }) =>
    z.strictObject({
      ...fields,
      fault: z.literal(kind),
      ...(target !== 'cluster' && { target: targetKinds[target].schema }),
      ...(defaultTarget !== undefined && { target: linkTarget.default(defaultTarget) }),
      with: parameters.prefault({}),
    }),
  );
  return z.discriminatedUnion('fault', schemas as unknown as readonly [(typeof schemas)[number]], {
    error({ input }) {
      const name = String((input as { fault?: unknown } | null)?.fault);
      const kinds = faults.map(({ kind }) => kind);
      return `"${name}" is not a known fault; ${suggestNames(name, kinds) || `"${programName} list faults" shows all faults`}`;
    },
  });
}

/** @returns why the fault is impossible in this topology, as a sentence; undefined if it is possible */
export function validateUse(use: CheckedUse, topology: Topology, partitions: number): string | undefined {
  const problem =
    findFault(use.fault).validateTopology?.(topology) ??
    findTargetKind(use)?.validate(use.target, topology, partitions);
  return problem === undefined ? undefined : `${use.fault}: ${problem}`;
}

/** "kill: the leader of partition 0 (among broker-1, broker-2, …)". */
export function describeUse(use: CheckedUse, topology: Topology): string {
  const fault = findFault(use.fault).describe?.(use.with) ?? nameWithParameters(use);
  const target = findTargetKind(use)?.describe(use.target, topology);
  return target === undefined ? fault : `${fault}: ${target}`;
}

function nameWithParameters(use: CheckedUse): string {
  const parameters = Object.entries(use.with).map(([name, value]) =>
    typeof value === 'object' ? `${name} ${JSON.stringify(value)}` : `${name} ${value}`,
  );
  return parameters.length === 0 ? use.fault : `${use.fault} (${parameters.join(', ')})`;
}

/** undefined for faults of the whole cluster, which need no target. */
function findTargetKind(use: CheckedUse): TargetKind<unknown> | undefined {
  const { target } = findFault(use.fault);
  return target === 'cluster' ? undefined : (targetKinds[target] as TargetKind<unknown>);
}

/** The nodes that the fault hits, or the ends of the links that it hits. */
export function listNodeTargets({ fault, target }: CheckedUse): NodeTarget[] {
  const kind = findFault(fault).target;
  if (kind === 'nodes') return [target as NodeTarget];
  return kind === 'links' ? getNodeTargets(target as LinkTarget) : [];
}

/** @param forms the keys that name them, such as `allOf` */
export const hasTarget = (use: CheckedUse, forms: readonly string[]): boolean =>
  listNodeTargets(use).some((target) => typeof target === 'object' && forms.some((form) => form in target));

import type { z } from 'zod';
import type { AddedFacts, AddedFaults, AddedSteps, AddedWorkloads } from '../base/extension-types.ts';
import { faults } from '../faults/index.ts';
import { workloadFields } from './experiment/workload.ts';
import type { RunPlan } from './loop/plan.ts';
import type { Scene } from './loop/scene.ts';
import { stepKinds } from './method.ts';
import { participantKinds } from './participants/index.ts';
import type { ParticipantKind } from './participants/participant.ts';
import type { StepKind } from './steps/step.ts';

/** What a feature or a job adds to experiments and runs. It declares their types in extension-types.ts. */
export interface RunExtension {
  faults?: readonly AddedFaults[keyof AddedFaults][];
  steps?: readonly AddedSteps[keyof AddedSteps][];
  /** Fields of an experiment's `workload`. */
  workload?: Partial<AddedWorkloads> & z.ZodRawShape;
  participants?: readonly ParticipantKind[];
  /** Looks at the healthy cluster while nothing is measured: before the warm-up, and after the final read. */
  inspectCluster?(
    scene: Scene,
    facts: Partial<AddedFacts>,
    when: 'before' | 'after',
  ): Promise<void> | undefined;
}

const installed: RunExtension[] = [];

/** A program calls this once for each extension, before it reads an experiment. */
export function installRun(extension: RunExtension): void {
  installed.push(extension);
  faults.push(...((extension.faults ?? []) as unknown as typeof faults));
  stepKinds.push(...((extension.steps ?? []) as unknown as StepKind[]));
  stepKinds.sort((a, b) => a.kind.localeCompare(b.kind, 'en'));
  Object.assign(workloadFields, extension.workload);
  participantKinds.push(...(extension.participants ?? []));
  participantKinds.sort((a, b) => (a.order ?? 0) - (b.order ?? 0));
}

export async function inspectCluster(
  scene: Scene,
  { facts = {} }: RunPlan,
  when: 'before' | 'after',
): Promise<void> {
  for (const each of installed) await each.inspectCluster?.(scene, facts, when);
}

import { findFault } from '../../faults/index.ts';
import { findRemoteControl } from '../../kafka/workloads/signal-reach.ts';
import { allSteps, listFaults, type Step } from '../method.ts';
import type { Pipeline } from './pipeline.ts';

/** @returns what the method needs of a pipeline and does not get, as a sentence; undefined if nothing */
export function validatePipelineUse(
  method: readonly Step[],
  pipeline: Pipeline | undefined,
): string | undefined {
  const faults = listFaults(method).filter(({ fault }) => findFault(fault).needsPipeline);
  const user = faults[0]?.fault ?? allSteps(method).find((step) => step.do === 'await-output')?.do;
  if (pipeline === undefined)
    return user && `${user} needs a pipeline; add --pipeline, or --app with --input`;
  const remoteControl = findRemoteControl(pipeline.command ?? '');
  if (faults.length > 0 && remoteControl !== undefined)
    return `a signal would reach only the ${remoteControl} command, not your application (start the application directly, without ${remoteControl})`;
  const started = (pipeline.known ?? pipeline.command) === undefined ? 0 : pipeline.instances;
  for (const { fault, with: parameters } of faults) {
    const { instance = 1 } = parameters as { instance?: number };
    if (instance > started)
      return `${fault} needs instance ${instance} of the pipeline, but the number of instances that the run starts is ${started}`;
  }
  return undefined;
}

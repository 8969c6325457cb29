import type { Inputs } from './inputs.ts';
import type { Instances } from './instances.ts';
import type { Outputs } from './outputs.ts';
import type { Progress } from './progress.ts';
import type { RecordFormat } from './records.ts';
import type { Shape } from './shape.ts';
import type { PipelineTopic } from './topics.ts';

/** What the warm-up and the catch-up of a pipeline work with. */
export interface PipelineParts {
  /** Missing for an application that runs already. */
  app?: Instances | undefined;
  inputs: Inputs;
  outputs: Outputs;
  inputTopics: readonly PipelineTopic[];
  progress: Progress;
  format: RecordFormat;
  shape: Shape;
  /** Inputs a second. */
  rate: number;
  /** After this time without any output, the pipeline is stuck. */
  patienceMs: number;
  signal: AbortSignal;
}

import type { CurrentRun } from './current-run.ts';
import type { Inputs } from './inputs.ts';
import type { Instances } from './instances.ts';
import type { Outputs } from './outputs.ts';
import type { PendingInputs } from './pending-inputs.ts';
import type { RecordFormat } from './records.ts';
import type { ServiceTopic } from './topics.ts';

/** What the warm-up and the catch-up of a service work with. */
export interface ServiceParts {
  /** Missing for a service that runs already. */
  started?: Instances | undefined;
  currentRun: CurrentRun;
  inputs: Inputs;
  outputs: Outputs;
  /**
   * Whether the inputs are HTTP requests or runs of a command. Then there are no input topics, and their
   * partitions are unknown.
   */
  hasApiOrCommandInput: boolean;
  inputTopics: readonly ServiceTopic[];
  progress: PendingInputs;
  format: RecordFormat;
  /** Inputs a second. */
  rate: number;
  /** After this time without any output, the service is stuck. */
  patienceMs: number;
  signal: AbortSignal;
}

/** A change that somebody else makes, such as an upgrade by a script. A run measures it instead of executing a method. */
import type { EventBody } from '../history/entry.ts';
import type { StepContext } from './steps/step.ts';

export interface Change {
  /** Returns when the change is over. */
  happen(context: StepContext): Promise<void>;
  /** Compares the content of the cluster with that before the change. */
  compare(): Promise<EventBody>;
  /** Ends the run at once. It keeps what it has measured, and the reason is its trouble. */
  cutShort: AbortSignal;
}

import type { Properties } from '../model/edit.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import type { Instructions } from './blocks.ts';
import type { ControllerListener } from './controller-listener.ts';
import type { OutlinedStep } from './outline.ts';

/** What the instructions of a step are written from. */
export interface StepContext {
  request: UpgradeRequest;
  step: OutlinedStep;
  /** The brokers' file before the step, and the lines that the step changes in it. */
  brokers: Properties;
  diff: string[];
  /** The new controllers' listener and their file, in a migration. */
  listener: ControllerListener;
  controllers: Readonly<Record<string, Properties>>;
  /** The feature levels that the rehearsal has raised. */
  raised: Readonly<Record<string, string>>;
}

export type StepWriter = (context: StepContext) => Instructions;

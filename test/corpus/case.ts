import { basename, join } from 'node:path';
import type { FaultKind } from '../../src/faults/index.ts';
import type { CauseKind } from '../../src/features/service/causes/index.ts';
import type { GuaranteeId } from '../../src/features/service/guarantees/index.ts';
import type { Project } from '../live/libraries/project.ts';

/** A service of ../live/libraries/services, one experiment, and the true answer. */
export interface Case extends Omit<Project, 'experiments' | 'changes'> {
  /** What the service really does, in one sentence. */
  truth: string;
  /** A name or a file. */
  experiment: string;
  /** The settings have the library's own names. */
  producer?: Record<string, string>;
  consumer?: Record<string, string>;

  /** Exactly these guarantees are broken. */
  broken?: GuaranteeId[];
  /** These may be "not checked". `mayBeUnchecked` adds those that follow from the rest of the case. */
  unchecked?: GuaranteeId[];
  /** One of them must be named. */
  causes?: CauseKind[];
  /** They are true too, but need not be named. Any other cause is false. */
  otherCauses?: CauseKind[];
  /** The service has a harmless oddity, which must be mentioned. */
  hasWarning?: true;
  /** The run fails because an outage is too long, even if no guarantee is broken. */
  missesObjective?: true;
  /** What the service prints because of its bug. */
  log?: RegExp;
  /** Its logs have what everyday/audit.ts needs to count lost and duplicated inputs. */
  isAudited?: boolean;
  /** This fault cannot hit the service, which kafka-chaos must list as not checked. */
  uncheckedFault?: FaultKind;
  /** Why the bug appears only in some runs. */
  race?: string;
  /** Why kafka-chaos does not find the bug. Such a case can be run, but is not part of the corpus. */
  miss?: string;
}

export type Cases = Record<string, Case>;

export const findExperiment = (name: string): string =>
  join(import.meta.dirname, '../live/libraries/experiments', `${name}.ts`);

export const findInput = (file: string): string => join(import.meta.dirname, 'inputs', file);

/** These experiments break no broker, and one broker takes a third of the processor time. */
const needsOnlyOneBroker =
  /^(service-(?!starts)|coordinator-is-slow|(store|dependency|instance|records?|partitions|offsets|send|fetch|commit)-)/;

export function toProject(each: Case): Project {
  const changes = (['producer', 'consumer'] as const).flatMap((target) =>
    Object.entries(each[target] ?? {}).map(([name, value]) => ({ target, name, value })),
  );
  // The default would wait two minutes for each service that is stuck.
  const isOneEnough = needsOnlyOneBroker.test(basename(each.experiment)) && each.keys?.topics === undefined;
  const keys = { patience: '40s', 'input-rate': 10, ...(isOneEnough && { brokers: 1 }), ...each.keys };
  return { ...each, changes, experiments: [each.experiment], keys };
}

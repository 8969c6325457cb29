import type { Cause } from '../../../src/features/service/causes/index.ts';
import type { ServiceLibrary } from '../../../src/model/cluster/libraries/index.ts';
import type { Project } from '../libraries/project.ts';

/** A service of ../libraries/services/. The settings have the library's own names. */
interface Variant {
  version?: string;
  program?: string;
  producer?: Record<string, string>;
  consumer?: Record<string, string>;
}

/** A row of the track record. */
export interface Bug extends Variant, Pick<Project, 'keys' | 'isInCompose'> {
  id: string;
  /** The URL of the public report. */
  report: string;
  library: ServiceLibrary;
  version: string;
  symptom: string;
  /** Where the source of the affected version has the bug. */
  source: string;
  experiment: string;
  /** A failed run must name one of them. */
  causes: Cause['kind'][];
  /** What the library prints because of the bug, if anything. */
  log?: RegExp;
  /** The fixed version, or the remedy from the report. */
  fix: Variant;
  /** Why the bug appears only in some runs. */
  race?: string;
  /** Why kafka-chaos does not find it. */
  miss?: string;
}

export function toProject(bug: Bug, isFixed: boolean): Project {
  const fix = isFixed ? bug.fix : {};
  const changes = (['producer', 'consumer'] as const).flatMap((target) =>
    Object.entries({ ...bug[target], ...fix[target] }).map(([name, value]) => ({ target, name, value })),
  );
  // The default would wait two minutes for each service that is stuck.
  const keys = { patience: '40s', 'input-rate': 10, ...bug.keys };
  return { ...bug, ...fix, changes, experiments: [bug.experiment], keys };
}

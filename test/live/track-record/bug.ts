import type { CauseKind } from '../../../src/features/service/causes/index.ts';
import type { Case } from '../../corpus/case.ts';

/** A row of the track record. */
export interface Bug extends Omit<Case, 'truth'> {
  id: string;
  /** The URL of the public report. */
  report: string;
  version: string;
  /** Only if it is no defect, because the library works as documented. */
  kind?: 'default' | 'misuse';
  symptom: string;
  /** Where the source of the affected version has the bug. */
  source: string;
  causes: CauseKind[];
  /** The fixed version, or the remedy from the report. */
  fix: Pick<Case, 'version' | 'program' | 'packages' | 'args' | 'producer' | 'consumer' | 'otherCauses'>;
}

/** @returns the cases with and without the bug, by name */
export function toCases(bug: Bug): [name: string, Case][] {
  const { id, symptom, fix, broken, causes, hasWarning, missesObjective, log, race, ...common } = bug;
  const fixed = {
    ...common,
    ...fix,
    truth: `With its fix, the service no longer has the bug ${id}.`,
    producer: { ...bug.producer, ...fix.producer },
    consumer: { ...bug.consumer, ...fix.consumer },
  };
  return [
    [id, { ...bug, truth: symptom }],
    [`${id}-fixed`, fixed],
  ];
}

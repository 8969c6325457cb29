/** Compares what kafka-chaos says with the true answer of a case. Each difference is one phrase. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listServiceGaps } from '../../src/features/service/gaps.ts';
import type { GuaranteeId } from '../../src/features/service/guarantees/index.ts';
import type { MeasuredService } from '../../src/features/service/measure/schema.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import type { Case } from './case.ts';

const experimentsWithRestart = /^(service-|offsets-|coordinator-is-slow|store-is-away)/;

function mayBeUnchecked(id: GuaranteeId, { experiment, keys, broken = [], unchecked = [] }: Case): boolean {
  if (broken.includes(id)) return false;
  // Until a service has caught up, any input can still come out, come out again, or be committed.
  if (unchecked.includes(id) || broken.includes('no-stuck-partition')) return true;
  if (id === 'restart-resumes') return !experimentsWithRestart.test(basename(experiment));
  return id === 'in-order' && keys?.['output-command'] !== undefined;
}

export function compareService(truth: Case, service: MeasuredService | null | undefined): string[] {
  if (!service) return ['no service was judged'];
  return [...compareGuarantees(truth, service), ...compareCauses(truth, service)];
}

function compareGuarantees(truth: Case, { guarantees = [] }: MeasuredService): string[] {
  const { broken = [], hasWarning } = truth;
  const differences = guarantees.flatMap(({ id, state, finding }) => {
    const expected = broken.includes(id) ? 'broken' : 'held';
    const isExcused = state === 'not-checked' && mayBeUnchecked(id, truth);
    return state === expected || isExcused ? [] : `${id} is ${state} instead of ${expected}: ${finding}`;
  });
  for (const id of broken)
    if (guarantees.every((each) => each.id !== id)) differences.push(`${id} is missing instead of broken`);
  if (hasWarning && guarantees.every(({ warning }) => !warning)) differences.push('there is no warning');
  return differences;
}

function compareCauses({ causes = [], otherCauses = [] }: Case, service: MeasuredService): string[] {
  const named = service.causes.map(({ kind }) => kind);
  const differences = named
    .filter((kind) => !causes.includes(kind) && !otherCauses.includes(kind))
    .map((kind) => `${kind} is a false cause`);
  if (causes.length > 0 && !named.some((kind) => causes.includes(kind)))
    differences.push(`the cause ${causes.join(' or ')} is missing`);
  return differences;
}

/**
 * Also compares what only a real run has: its outcome, and the log of its service.
 * @param folder the folder of the project
 */
export function compareRun(truth: Case, { outcome, run }: Result, folder: string): string[] {
  const { broken = [], missesObjective, log, uncheckedFault } = truth;
  const differences = compareService(truth, run?.service);
  const expected = broken.length > 0 || missesObjective ? 'failed' : 'passed';
  if (outcome !== expected) differences.push(`the outcome is ${outcome} instead of ${expected}`);
  if (uncheckedFault && !(run && listUncheckedFaults(run).includes(uncheckedFault)))
    differences.push(`${uncheckedFault} is not listed as not checked`);
  const logs = globSync(join(folder, '**/service-*.log'));
  if (log && !logs.some((path) => log.test(readFileSync(path, 'utf8'))))
    differences.push(`the service did not print ${log}`);
  return differences;
}

function listUncheckedFaults(run: Run): string[] {
  const gaps = run.service ? listServiceGaps(run.service, run) : [];
  return run.faults
    .filter(({ evidence }) => gaps.some(({ subject }) => subject === evidence.unchecked))
    .map(({ kind }) => kind);
}

/** A correct service must pass every run. Any run may find a bug, and must name only its true causes. */
export function compareNight(truth: Case, results: readonly Result[]): string[] {
  if (!truth.broken?.length && !truth.missesObjective)
    return results
      .filter(({ outcome }) => outcome !== 'passed')
      .map(({ folder, outcome }) => `${folder} is ${outcome} instead of passed`);
  const failed = results.filter(({ outcome }) => outcome === 'failed');
  if (failed.length === 0) return ['no run has failed'];
  const otherCauses = [...(truth.causes ?? []), ...(truth.otherCauses ?? [])];
  return failed.flatMap(({ folder, run }) => {
    const differences = run?.service ? compareCauses({ ...truth, causes: [], otherCauses }, run.service) : [];
    return differences.map((each) => `${folder}: ${each}`);
  });
}

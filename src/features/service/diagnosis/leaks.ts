/**
 * What piled up in a service, and did not recede. A run ends seconds after the recovery, so the later runs of
 * the same service have the better evidence. They also show a small leak that adds up with each failure.
 */

import type { Result } from '../../../judge/formats/suite-json.ts';
import { type Level, listRises, type Resource, type Rise, resourceNames } from '../measure/resources.ts';
import { groupByService, type ServiceRun } from './service-runs.ts';

export interface Leak extends Rise {
  /** The failures in which it rose from `before` to `end`. */
  experiments: string[];
}

interface Step extends Level {
  experiment: string;
  rise: Rise | undefined;
}

/** Fewer rises can be pools that fill up. */
const minRises = 3;

/** @returns the largest leak of each resource. That of a single failure is easier to repeat, and wins */
export function findLeaks(results: readonly Result[]): Leak[] {
  const services = groupByService(results);
  return resourceNames.flatMap((resource) => {
    const all = services.map((runs) => listSteps(runs, resource));
    const sudden = all.flatMap(listSuddenLeaks);
    const leaks = sudden.length > 0 ? sudden : all.flatMap((steps) => listGradualLeaks(steps, resource));
    return leaks.sort((a, b) => b.end - b.before - (a.end - a.before)).slice(0, 1);
  });
}

const listSteps = (runs: readonly ServiceRun[], resource: Resource): Step[] =>
  runs.flatMap(({ experiment, service }) => {
    const level = service.resources?.[resource];
    const rise = listRises(service).find((each) => each.resource === resource);
    return level ? { ...level, experiment, rise } : [];
  });

/** Whether the level stayed too high from the end of the first step on. A restart does not count. */
function hasStayedAbove({ before, tolerance }: Level, [first, ...later]: readonly Step[]): boolean {
  const levels = [first!.end];
  for (const step of later) {
    levels.push(step.before);
    if (step.isReset) break;
    levels.push(step.end);
  }
  return Math.min(...levels) > before + tolerance;
}

const listSuddenLeaks = (steps: readonly Step[]): Leak[] =>
  steps.flatMap((step, i) => {
    const { rise, experiment } = step;
    // Brokers keep a producer id for at least a day by default.
    const hasStayed = rise?.resource === 'producers' || hasStayedAbove(step, steps.slice(i));
    return rise && hasStayed ? { ...rise, experiments: [experiment] } : [];
  });

function listGradualLeaks(steps: readonly Step[], resource: Resource): Leak[] {
  // A correct service can need a few new producer ids in every failure.
  if (resource === 'producers') return [];
  return steps.flatMap(({ end }, last) => {
    const lowest = steps.slice(0, last + 1).reduce((a, b) => (b.before <= a.before ? b : a));
    const first = steps.indexOf(lowest);
    const rising = steps.slice(first, last + 1).filter((each) => each.end > each.before);
    if (rising.length < minRises || !hasStayedAbove(lowest, steps.slice(last))) return [];
    if (resource === 'memoryBytes' && hasLevelledOff(steps.slice(first))) return [];
    const experiments = rising.map(({ experiment }) => experiment);
    return { resource, before: lowest.before, end, isSteady: false, experiments };
  });
}

/** A heap that warms up gains little in the second half of the life of its process. */
function hasLevelledOff(steps: readonly Step[]): boolean {
  const restart = steps.findIndex(({ isReset }, i) => isReset && i > 0);
  const life = restart < 0 ? steps : steps.slice(0, restart);
  const getGainSince = (index: number): number => life.at(-1)!.end - life[index]!.before;
  return getGainSince(life.length >> 1) < getGainSince(0) / 3;
}

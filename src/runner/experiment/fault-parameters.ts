/**
 * Changes the faults of an experiment: `--set fault:delayMs=2000` sets the parameter of every fault that has
 * it.
 */

import { UsageError } from '../../base/errors.ts';
import { parseData } from '../../base/text/parse-data.ts';
import { findFault } from '../../faults/index.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { nestedSteps, replaceMeanwhile, type Step } from '../method.ts';
import type { WrittenExpectation } from './expectation.ts';
import type { Experiment } from './experiment.ts';
import { changeFaultDuration } from './fault-duration.ts';

/** @throws UsageError if no fault has a parameter, or a value is not valid */
export function changeFaults(original: Experiment, settings: Settings): Experiment {
  const experiment = changeFaultDuration(original, settings);
  const { forMs: _, ...values } = settings.fault ?? {};
  const unused = new Set(Object.keys(values));
  const factors = new Map<string, number>();
  const change = (step: Step): Step => {
    if ('steps' in step) return { ...step, steps: step.steps.map(change) };
    const changed = 'meanwhile' in step ? replaceMeanwhile(step, nestedSteps(step).map(change)) : step;
    if (changed.do !== 'inject') return changed;
    const { kind, parameters } = findFault(changed.fault);
    const own = Object.entries(values).filter(([name]) => name in parameters.shape);
    for (const [name] of own) unused.delete(name);
    const wanted = {
      ...changed.with,
      ...Object.fromEntries(own.map(([name, text]) => [name, parseValue(text)])),
    };
    for (const [name] of own) factors.set(name, Number(wanted[name]) / Number(changed.with[name]));
    return { ...changed, with: parseData(parameters, wanted, `--set fault:… of ${kind}`, 'parameter') };
  };
  const method = unused.size === 0 ? experiment.method : experiment.method.map(change);
  const expectations = experiment.expectations.map((each) => scaleLimits(each, factors));
  const [name] = unused;
  if (name === undefined) return { ...experiment, method, expectations };
  throw new UsageError(`--set fault:${name}: no fault of ${experiment.name} has the parameter "${name}"`);
}

/** @param factors by how much each parameter has changed */
function scaleLimits(expectation: WrittenExpectation, factors: Map<string, number>): WrittenExpectation {
  const { scalesWith = '', atLeast, atMost } = expectation;
  const factor = factors.get(scalesWith) ?? Number.NaN;
  if (!Number.isFinite(factor)) return expectation;
  return {
    ...expectation,
    ...(atLeast !== undefined && { atLeast: Math.floor(atLeast * factor) }),
    ...(typeof atMost === 'number' && { atMost: Math.ceil(atMost * factor) }),
  };
}

/** A number, or JSON; any other text stays as it is. */
export function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

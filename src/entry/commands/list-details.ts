/** The rows that `list NAME` shows below the summary of an entry. */

import { inspect } from 'node:util';
import { z } from 'zod';
import { labelRows, type Row } from '../../base/document/blocks.ts';
import { programName } from '../../base/program-name.ts';
import { boundOf } from '../../base/text/quantity.ts';
import { formatBound } from '../../judge/numbers/format-measure.ts';
import type { LibrarySettings } from '../../kafka/clients/library.ts';
import { mergeSizes } from '../../model/cluster/mode.ts';
import { createTopology } from '../../model/cluster/topology.ts';
import { findCounterparts, findShownCounterparts, isOfNight } from '../../runner/experiment/counterparts.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { describeFaultDuration } from '../../runner/experiment/fault-duration.ts';
import type { CheckedUse } from '../../runner/fault-use.ts';
import { describeStep, expandMethod, listFaults } from '../../runner/method.ts';

const maxUsers = 8;

export function detailExperiment(experiment: Experiment, all: readonly Experiment[]): Row[] {
  const { name, modes, sizes, suites, method, expectations } = experiment;
  const duration = describeFaultDuration(experiment);
  const topology = createTopology(modes[0]!, mergeSizes(sizes));
  // A random method differs with each seed; this is one example.
  const steps = expandMethod(method, 1).map((step) => describeStep(step, topology));
  return [
    ...labelRows('Same failure', describeCounterparts(experiment, all)),
    ['Modes', modes.join(', ')],
    ['Suites', suites.join(', ') || '–'],
    ...labelRows('Fault lasts', duration === undefined ? [] : `${duration} (change it with --fault-for)`),
    ...steps.map((step, i): Row => [i === 0 ? 'Method' : '', step]),
    ...expectations.map(({ name, measure, modes, ...bound }, i): Row => {
      const where = modes === undefined ? '' : ` (${modes.join(', ')})`;
      return [
        i === 0 ? 'Expected' : '',
        `${name}: ${measure} ${formatBound(measure, boundOf(bound))}${where}`,
      ];
    }),
    ['Run it', `${programName} run ${name}`],
  ];
}

function describeCounterparts({ name }: Experiment, all: readonly Experiment[]): string[] {
  return findCounterparts(all).flatMap(({ ofNight, ofKafka }) => {
    if (name === ofKafka.name)
      return `In a night, this failure is ${ofNight.name}, which is judged by your own checks.`;
    if (name === ofNight.name)
      return `${ofKafka.name} causes the same failure, but checks Kafka's own behavior instead of your limits.`;
    return [];
  });
}

/** `run` does not take the name of a fault, so its details name experiments, the most common ones first. */
export function detailUsers(kind: string, all: readonly Experiment[]): Row[] {
  const hidden = findShownCounterparts(all);
  const rank = (each: Experiment): number => (each.suites.includes('core') ? 0 : isOfNight(each) ? 1 : 2);
  const names = all
    .filter(({ name, method }) => !hidden.has(name) && listFaults(method).some(({ fault }) => fault === kind))
    .sort((a, b) => rank(a) - rank(b))
    .map(({ name }) => name);
  const more = names.length > maxUsers ? ` and ${names.length - maxUsers} more` : '';
  return labelRows('Experiments', names.length === 0 ? [] : `${names.slice(0, maxUsers).join(', ')}${more}`);
}

/** The defaults of a library. `--set` takes its names and those of the Java client. */
export function detailSettings(role: string, settings: LibrarySettings): Row[] {
  return Object.entries(settings).map(([key, [name, value]], i) => [
    i === 0 ? role : '',
    `${name} = ${value}${name === key ? '' : ` (${key} in Java)`}`,
  ]);
}

export function detailParameters({ shape }: z.ZodObject): Row[] {
  return Object.entries(shape).map(([name, schema]) => {
    const { default: value } = z.toJSONSchema(schema as z.ZodType, { io: 'input' });
    const usual = value === undefined ? '' : ` (default: ${JSON.stringify(value)})`;
    return [name, `${(schema as z.ZodType).description ?? ''}${usual}`.trim() || '–'];
  });
}

/** The shortest of some steps, as an experiment file has it. */
export function findExample(steps: readonly object[]): Row[] {
  return steps
    .map((step): Row => ['Example', inspect(step, { depth: null, breakLength: Infinity })])
    .sort(([, a], [, b]) => a.length - b.length)
    .slice(0, 1);
}

export const toStep = ({ fault, target, with: parameters }: CheckedUse) => ({
  do: 'inject',
  fault,
  ...(target !== undefined && { target }),
  ...(Object.keys(parameters).length > 0 && { with: parameters }),
});

/** What the answer says about a service that lives through several failures. */
import { programName } from '../../../base/program-name.ts';
import { formatDuration, joinWithAnd, shortenList } from '../../../base/text/words.ts';
import { describeRises, growthAdvice } from '../growth.ts';
import type { DependentMiss, Diagnosis } from '../../../judge/diagnosis/diagnose.ts';
import type { Slowdown } from './slowdowns.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import { formatInputRate } from '../../../reports/compare/formats.ts';
import type { ShownRun } from '../../../reports/objectives/cause-wording.ts';

export const describeDependentMiss = (miss: DependentMiss, results: readonly ShownRun[]): string[] => [
  `This did not happen when ${miss.experiment} ran with a fresh service. It showed only after ${joinWithAnd(miss.earlierFailures)}, or it depends on chance.`,
  'To repeat it:',
  `${programName} ${formatSequence(miss, results)}`,
];

/** The command of a run begins with the name of its experiment, or with its path, which can be quoted. */
const commandParts = /^run ((?:'[^']*'|\\.|\S)+)(.*)$/s;

function formatSequence(miss: DependentMiss, results: readonly ShownRun[]): string {
  const split = (result: ShownRun | undefined): string[] => commandParts.exec(result?.command ?? '') ?? [];
  const own = results.find(({ index }) => index === miss.index)!;
  const sequence = [...miss.earlierFailures, miss.experiment];
  const names = [...new Set(sequence)].map(
    (name) => split(results.find(({ experiment }) => experiment === name))[1] ?? name,
  );
  const repeat =
    names.length < sequence.length ? ` --repeat ${Math.ceil(sequence.length / names.length)}` : '';
  return `run ${names.join(' ')}${split(own)[2] ?? ''}${repeat}`;
}

export const describeSlowdown = ({ experiment, usualMs, slowMs }: Slowdown): string =>
  `Your service became slow after ${experiment}: the median time from an input to its output rose from ${formatDuration(usualMs)} to ${formatDuration(slowMs)}. Check its log from that run on.`;

/** Leaked clients also hold descriptors and memory, so the first resource decides the advice. */
export function describeLeaks({ leaks, causes }: Diagnosis): string[] {
  const limited = causes.flatMap((cause) => (cause.kind === 'service-growth' ? cause.evidence.resource : []));
  const others = leaks.filter(({ resource }) => !limited.includes(resource));
  return Array.from(
    Map.groupBy(others, ({ experiments }) => shortenList(experiments.join(', '), 3)),
    ([failures, same]) => {
      const { resource, experiments, isSteady } = same[0]!;
      const measure = isSteady || experiments.length > 1 ? `resources.${resource}.end` : `growth.${resource}`;
      return `Possible leak: your service ${describeRises(same)} in ${failures}. ${growthAdvice[resource]}. To fail on this, add service.${measure} to "limits".`;
    },
  );
}

export const describeLoweredRate = (runs: readonly Run[]): string[] =>
  runs
    .filter(({ service }) => service?.capacity !== undefined)
    .sort((a, b) => a.service!.capacity! - b.service!.capacity!)
    .slice(0, 1)
    .map(
      ({ service, workload }) =>
        `Your service handled about ${formatInputRate(service!.capacity!)} in the warm-up, so the input rate was lowered to ${workload.service!.rate} per second. To choose the rate, use --input-rate.`,
    );

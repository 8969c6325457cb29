/** What the answer says about a service that lives through several failures. */
import { programName } from '../../base/program-name.ts';
import { formatDuration, joinWithAnd } from '../../base/text/words.ts';
import type { DependentMiss } from '../../judge/diagnosis/diagnose.ts';
import type { Slowdown } from '../../judge/diagnosis/slowdowns.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { formatInputRate } from '../compare/formats.ts';
import type { ShownRun } from './cause-wording.ts';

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

export const describeLoweredRate = (runs: readonly Run[]): string[] =>
  runs
    .filter(({ service }) => service?.capacity !== undefined)
    .sort((a, b) => a.service!.capacity! - b.service!.capacity!)
    .slice(0, 1)
    .map(
      ({ service, workload }) =>
        `Your service handled about ${formatInputRate(service!.capacity!)} in the warm-up, so the input rate was lowered to ${workload.service!.rate} per second. To choose the rate, use --input-rate.`,
    );

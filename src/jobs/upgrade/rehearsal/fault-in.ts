import { UsageError } from '../../../base/errors.ts';
import { docsPath } from '../../../base/installation.ts';
import { programName } from '../../../base/program-name.ts';
import { suggestNames } from '../../../base/text/suggest.ts';
import { faults } from '../../../faults/index.ts';
import { parseTarget } from '../../../model/cluster/link-targets.ts';
import { type StepInput, stepSchema } from '../../../runner/method.ts';

const hint = 'use the format PHASE=FAULT:TARGET[:DURATION], such as brokers=kill:active-controller:20s';

/**
 * TARGET is a node such as `broker-1` or `active-controller`, or a role, which stands for one random node.
 * For a fault of links, TARGET has two ends such as `broker/controller`, and a role stands for all of its
 * nodes.
 * @throws UsageError if the phase, the fault, the target or the duration is invalid
 */
export function readFaultIn<Phase extends string>(
  text: string,
  phases: readonly Phase[],
  readDuration: (text: string) => number,
): { phase: Phase; steps: StepInput[] } {
  const [, phaseText, fault, targetText, durationText = '10s'] =
    /^([a-z-]+)=([a-z-]+):([a-z0-9-]+(?:\/[a-z0-9-]+)?)(?::([\w.]+))?$/.exec(text) ?? [];
  if (phaseText === undefined || fault === undefined || targetText === undefined) {
    throw new UsageError(`--fault-in ${text}: ${hint}`);
  }
  const phase = phases.find((each) => each === phaseText);
  if (phase === undefined) {
    throw new UsageError(
      `--fault-in ${text}: there is no phase "${phaseText}"; the phases are ${phases.join(', ')}`,
    );
  }
  const target = parseTarget(targetText);
  const inject = stepSchema.safeParse({ do: 'inject', fault, target });
  if (!inject.success) {
    throw new UsageError(`--fault-in ${text}: ${explain(fault, targetText, inject.error.issues)}`);
  }
  const durationMs = readDuration(durationText);
  if (durationMs === 0) throw new UsageError(`--fault-in ${text}: the fault must last longer than 0 s`);
  return { phase, steps: [inject.data as StepInput, { do: 'wait', durationMs }, { do: 'heal' }] };
}

function explain(fault: string, target: string, issues: readonly { path: readonly PropertyKey[] }[]): string {
  if (!faults.some(({ kind }) => kind === fault)) {
    const kinds = faults.map(({ kind }) => kind);
    return `there is no fault "${fault}"; ${suggestNames(fault, kinds) || `"${programName} list faults" shows all faults`}`;
  }
  return issues.every(({ path }) => path[0] === 'with')
    ? `${fault} needs parameters, which you cannot set with this option; write an experiment instead (${docsPath('guides/experiments.md')})`
    : `${target} is not a valid target for ${fault}; ${hint}`;
}

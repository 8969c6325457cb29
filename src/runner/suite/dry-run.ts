import { listMaskedSettings } from '../../base/secrets/mask-settings.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { indent, pluralize, wrapText } from '../../base/text/words.ts';
import { describeUserTopic } from '../../kafka/setup/describe-setup.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import { changeFaultDuration } from '../experiment/fault-duration.ts';
import { describeRuns, type Steps } from './describe-runs.ts';
import type { Planned } from './plan.ts';
import { groupLines, type SharedLines } from './shared-lines.ts';

type Common = Record<'preparation' | 'checks', SharedLines[]>;

/** A short plan is easier to read if each run is described in full. */
const mostFullDescriptions = 4;
const ending =
  'heal the remaining faults, wait until the cluster is healthy, read all records back, and check:';

/** `--dry-run`: prints all steps of a plan, without starting anything. */
export function dryRun(planned: readonly Planned[], cluster: WantedCluster, seed: number): string {
  const descriptions = describeRuns(planned, cluster, seed);
  const findCommon = (part: keyof Common): SharedLines[] =>
    groupLines(descriptions, (steps) => steps[part]).filter(
      ({ count, scope }) => count > mostFullDescriptions && scope !== undefined,
    );
  const common = { preparation: findCommon('preparation'), checks: findCommon('checks') };
  const parts = descriptions.map(({ run, times, steps, refusal }) => {
    const { name, shows } = changeFaultDuration(run.experiment, run.settings);
    const at = run.set === undefined ? '' : ` with ${run.set.join(' ')}`;
    const title = `${name} ${run.mode}${times === 1 ? '' : `, ${times} times`}${at}: ${maskText(shows)}`;
    return formatSection(title, steps ? listOwnSteps(steps, common) : [refusal]);
  });
  const count = pluralize(planned.length, 'run');
  const introduction = [...describeSetup(planned[0]!, cluster), ...describeCommon(common)];
  return `${[...introduction, ...parts].join('\n\n')}\n\n${count}, with the random choices of --seed ${seed}. Nothing was started.\n`;
}

function describeCommon({ preparation, checks }: Common): string[] {
  const inAll = checks.find(({ isInAll }) => isInAll)?.lines ?? ['the checks below'];
  return [
    ...preparation.map(({ lines, scope, isInAll }) =>
      formatSection(
        isInAll ? 'Before its faults, every run has these steps:' : `Before the faults, in ${scope}:`,
        lines,
      ),
    ),
    ...(checks.length === 0
      ? []
      : [formatSection('Every run ends with this step:', [ending, ...inAll.map(indent)])]),
    ...checks.flatMap(({ lines, scope, isInAll }) =>
      isInAll ? [] : formatSection(`Also checked in ${scope}:`, lines),
    ),
  ];
}

function listOwnSteps(steps: Steps, common: Common): string[] {
  const listOwn = (part: keyof Common): string[] =>
    steps[part].filter((line) => !common[part].some(({ lines }) => lines.includes(line)));
  const checks = listOwn('checks');
  const heading = common.checks.length === 0 ? ending : 'also check:';
  return [
    ...listOwn('preparation'),
    ...steps.method,
    ...(checks.length === 0 ? [] : [heading, ...checks.map(indent)]),
    ...steps.notes,
  ];
}

const formatSection = (title: string, steps: readonly string[]): string =>
  [...wrapText(title, 80), '', ...steps.flatMap(wrapStep)].join('\n');

/** What all runs take from the team's files. */
function describeSetup({ topics = [] }: Planned, { setup }: WantedCluster): string[] {
  if (setup === undefined) return [];
  const lines = [
    ...listMaskedSettings(setup.brokerSettings ?? {}),
    ...topics.map((topic) => {
      const others = topic.others === 0 ? '' : `; it stands for ${pluralize(topic.others, 'more topic')}`;
      return `topic ${describeUserTopic(topic)}${others}`;
    }),
  ];
  return lines.length === 0 ? [] : [formatSection('From your files, every test cluster gets:', lines)];
}

/** Lines of at most 80 columns. Further lines of a step are indented more. */
function wrapStep(step: string): string[] {
  const [, margin = ''] = /^( *)/.exec(step)!;
  return wrapText(maskText(step).trimStart(), 76 - margin.length).map(
    (line, i) => `  ${margin}${i === 0 ? '' : '  '}${line}`,
  );
}

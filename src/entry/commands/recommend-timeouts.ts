/** `recommend` without a study: one set of timeouts for an objective, and the command that tests it. */

import { stripVTControlCharacters } from 'node:util';
import { exitStatus, UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { maskCommand } from '../../base/secrets/mask-text.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import { formatDuration, wrapParagraph } from '../../base/text/words.ts';
import { writeTextFile } from '../../jobs/config/options/arguments.ts';
import { assessRisks } from '../../jobs/risks/assess.ts';
import {
  type Advice,
  advise,
  type Change,
  coversAllFailures,
  listAdvisedSettings,
} from '../../judge/analysis/timeouts/advise.ts';
import type { Setting, Situation } from '../../judge/analysis/timeouts/situation.ts';
import { isOpenRisk, listMissedRisks } from '../../judge/results/risks.ts';
import { formatRisks } from '../../reports/risks.ts';
import { describeSetting, formatAdvice, formatLimit } from '../../reports/timeouts/text.ts';
import { defaultPauseMs } from '../../runner/steps/wait.ts';
import type { Terminal } from './definitions/definition.ts';
import type { Request } from './definitions/index.ts';
import { formatCommandLine } from './layout.ts';
import { readSituation } from './timeout-situation.ts';

/** @returns the exit status: 1 if no set of timeouts meets the objective */
export function recommendTimeouts(flags: Request<'recommend'>, terminal: Terminal): number {
  const { dir: names, maxOutage, longestPause, out } = flags;
  if ((flags.svg ?? flags.maxFalseFailovers) !== undefined)
    throw new UsageError('--svg and --max-false-failovers need a study or the folder of a sweep');
  const { situation, syntax, client, files } = readSituation(
    flags,
    longestPause ?? defaultPauseMs,
    terminal.say,
  );
  const assessment = assessRisks('recommend', files, flags, terminal.project);
  const hasRisks = assessment.risks.some(isOpenRisk);
  const advice = advise(situation, maxOutage ?? 0);
  const answers = names
    .flatMap((name) => findSettings(name, situation))
    .map((each) => describeSetting(each, advice));
  const paragraphs = [
    hasRisks &&
      `${formatRisks(assessment)}No timeout removes these risks, and the estimates below do not include them.`,
    [...new Set(answers)].join('\n'),
    ...(maxOutage !== undefined && advice.isMet
      ? [
          ...formatAdvice(advice, situation, maxOutage, syntax),
          ...formatProof(advice, situation, maxOutage, client, terminal),
        ]
      : formatLimit(advice, situation, maxOutage)),
    wrapParagraph(listAssumptions(flags, situation).join(' ')),
    !hasRisks && (files.topics ?? assessment.risks[0]) && formatRisks(assessment).trimEnd(),
  ];
  const text = `${paragraphs.filter(Boolean).join('\n\n')}\n`;
  process.stdout.write(text);
  if (out !== undefined)
    writeTextFile(out, `# Recommended timeouts\n\n\`\`\`\n${stripVTControlCharacters(text)}\`\`\`\n`);
  const isMet = advice.isMet && coversAllFailures(advice) && listMissedRisks(assessment).length === 0;
  return isMet || maxOutage === undefined ? exitStatus.passed : exitStatus.failed;
}

/** @throws UsageError if the advice never changes such a setting */
function findSettings(wanted: string, situation: Situation): Setting[] {
  const all = listAdvisedSettings(situation);
  const found = all.filter(({ key, name }) => wanted === key || wanted === name);
  if (found.length > 0) return found;
  const similar = suggestNames(wanted, [...new Set(all.map(({ name }) => name))]);
  throw new UsageError(
    `there is no advice for ${wanted} with --client ${situation.library} and --mode ${situation.mode}; ${similar || `compare its values with "${programName} sweep"`}`,
  );
}

function listAssumptions(flags: Request<'recommend'>, { mode, settings }: Situation): string[] {
  const { longestPause, brokerConfig, clientConfig } = flags;
  const pause = formatDuration(defaultPauseMs);
  return [
    longestPause === undefined && `Pauses of ${pause} are assumed; specify --longest-pause or --gc-log.`,
    brokerConfig === undefined && "Without --broker-config, the advice starts from Kafka's defaults.",
    clientConfig === undefined && "Without --client-config, it starts from the library's defaults.",
    mode === 'zk' &&
      settings.zookeeper?.tickTime === undefined &&
      'ZooKeeper is assumed to have a tickTime of 2000; specify another value with --set zookeeper:tickTime=MS.',
  ].filter((each) => each !== false);
}

function listTestedSettings(changes: readonly Change[], situation: Situation): string[] {
  // The built-in pipelines have shorter defaults than their libraries.
  const kept = listAdvisedSettings(situation)
    .filter(({ key }) => key === 'session.timeout.ms' || key === 'transaction.timeout.ms')
    .map((each) => ({ ...each, value: each.current }));
  const tested = [...kept, ...changes.filter(({ isOfStreams }) => !isOfStreams)];
  const values = new Map(tested.map(({ role, name, value }) => [`${role}:${name}`, value]));
  return Array.from(values, (pair) => pair.join('=')).sort();
}

const setupOptions = ['--config', '--no-config', '--broker-config', '--client-config', '--topics', '--set'];

function formatProof(
  { changes }: Advice,
  situation: Situation,
  maxOutageMs: number,
  client: string,
  { typed }: Terminal,
): string[] {
  const { mode, pauseMs } = situation;
  const words = [
    ...['run', '--suite', 'timeout-advice', '--mode', mode, '--client', client],
    ...['--max-outage', `${maxOutageMs / 1_000}s`, '--longest-pause', `${Math.ceil(pauseMs) / 1_000}s`],
    ...(typed?.options ?? []).filter(([flag]) => setupOptions.includes(flag)).flat(),
    ...listTestedSettings(changes, situation).flatMap((setting) => ['--set', setting]),
  ].filter((word) => word !== undefined);
  return [
    wrapParagraph(
      'This command tests the estimates on a real cluster. If your project file starts your own service, give the service the new settings first.',
    ),
    formatCommandLine(`${programName} ${maskCommand(words)}`, 100),
  ];
}

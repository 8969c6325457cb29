/** `recommend` without a study: one set of timeouts for an objective, and the command that tests it. */
import { type Advice, advise, listAdvisedSettings } from '../analysis/timeouts/advise.ts';
import type { Setting, Situation } from '../analysis/timeouts/situation.ts';
import { exitStatus, UsageError } from '../base/errors.ts';
import { programName } from '../base/program-name.ts';
import { describeSetting, formatAdvice, formatLimit } from '../reports/timeouts/text.ts';
import { writeTextFile } from '../request/arguments.ts';
import { defaultPauseMs } from '../runner/steps/wait.ts';
import { maskCommand } from '../secrets/mask-text.ts';
import { suggestNames } from '../text/suggest.ts';
import { formatDuration, wrapParagraph } from '../text/words.ts';
import type { Terminal } from './definitions/definition.ts';
import type { Request } from './definitions/index.ts';
import { formatCommandLine } from './layout.ts';
import { readSituation } from './timeout-situation.ts';

/** @returns the exit status: 1 if no set of timeouts meets the objective */
export function recommendTimeouts(flags: Request<'recommend'>, terminal: Terminal): number {
  const { dir: names, maxOutage, longestPause, out } = flags;
  if ((flags.svg ?? flags.maxFalseFailovers) !== undefined)
    throw new UsageError('--svg and --max-false-failovers need a study or the folder of a sweep');
  const { situation, syntax } = readSituation(flags, longestPause ?? defaultPauseMs, terminal.say);
  const advice = advise(situation, maxOutage ?? 0);
  const answers = names
    .flatMap((name) => findSettings(name, situation))
    .map((each) => describeSetting(each, advice));
  const paragraphs = [
    [...new Set(answers)].join('\n'),
    ...(maxOutage !== undefined && advice.isMet
      ? [
          ...formatAdvice(advice, situation, maxOutage, syntax),
          ...formatProof(advice, situation, maxOutage, terminal),
        ]
      : formatLimit(advice, situation, maxOutage)),
    wrapParagraph(listAssumptions(flags).join(' ')),
  ];
  const text = `${paragraphs.filter(Boolean).join('\n\n')}\n`;
  process.stdout.write(text);
  if (out !== undefined) writeTextFile(out, `# Recommended timeouts\n\n\`\`\`\n${text}\`\`\`\n`);
  return advice.isMet || maxOutage === undefined ? exitStatus.passed : exitStatus.failed;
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

function listAssumptions({ longestPause, brokerConfig, clientConfig }: Request<'recommend'>): string[] {
  const pause = formatDuration(defaultPauseMs);
  return [
    longestPause === undefined && `Pauses of ${pause} are assumed; specify --longest-pause or --gc-log.`,
    brokerConfig === undefined && "Without --broker-config, the advice starts from Kafka's defaults.",
    clientConfig === undefined && "Without --client-config, it starts from the library's defaults.",
  ].filter((each) => each !== false);
}

const setupOptions = ['--config', '--no-config', '--broker-config', '--client-config', '--set'];

function formatProof(
  { changes }: Advice,
  { mode, library, pauseMs }: Situation,
  maxOutageMs: number,
  { typed }: Terminal,
): string[] {
  // The producer of --client has no transactions.
  const tested = changes.filter(
    ({ key, isForTransactions }) => !isForTransactions || key !== 'delivery.timeout.ms',
  );
  const words = [
    ...['run', '--suite', 'timeout-advice', '--mode', mode, '--client', library],
    ...['--max-outage', `${maxOutageMs / 1_000}s`, '--longest-pause', `${Math.ceil(pauseMs) / 1_000}s`],
    ...(typed?.options ?? []).filter(([flag]) => setupOptions.includes(flag)).flat(),
    // The built-in pipelines need Kafka's names, but one of those means something else to librdkafka.
    ...tested.flatMap(({ role, key, name, value }) => [
      '--set',
      `${role}:${library === 'librdkafka' ? name : key}=${value}`,
    ]),
  ].filter((word) => word !== undefined);
  return [
    wrapParagraph(
      'This command tests the estimates on a real cluster. If your project file starts your own service, give the service the new settings first.',
    ),
    formatCommandLine(`${programName} ${maskCommand(words)}`, 100),
  ];
}

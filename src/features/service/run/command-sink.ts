/** Runs the output command again and again. It prints all results so far, and the new ones are reported. */
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { lastLines, requireSuccess } from '../../../base/run-command.ts';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { formatDuration, pluralize, shortenText } from '../../../base/text/words.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { Emit, RunClock } from '../../../model/history/clock.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import type { Command } from '../command.ts';
import { isTotal } from '../result-kinds.ts';
import type { LateOutputs } from './late-outputs.ts';
import { type CommandContext, launchCommand } from './launch-command.ts';
import { type RecordFormat, toLineRecord } from './records.ts';
import { joinPairs } from './results/read-total.ts';
import type { Translation } from './results/translation.ts';
import type { OnResult, Sink } from './sink.ts';

export interface QueryContext extends CommandContext {
  format: RecordFormat;
  clock: RunClock;
  emit: Emit;
  late: LateOutputs;
}

interface Row {
  text: string;
  /** The numbers of the inputs that it names, with commas. For a translation, the number of its group. */
  inputs: string;
}

const pauseMs = 500;
const finishWithinMs = 30_000;
const shownCharacters = 300;
const printAll = 'it must print all results each time, without a limit';
const orUpdates = '. If the service updates one row for each key, set --results last-per-key';

/** @param translation gets all rows of a group whenever they change, and `onResult` then gets nothing */
export function openCommandSink(
  command: Command,
  context: QueryContext,
  onResult: OnResult,
  translation?: Pick<Translation, 'findGroups' | 'listInputs' | 'replace'>,
): Sink {
  const { format, clock, emit, late } = context;
  const stop = new AbortController();
  /** Skips the pause before the next query. */
  let hurry: AbortController;
  /** How many rows were reported, by the inputs that they name. The rest of a row may change. */
  const reported = new Map<string, number>();
  /** By group, the rows that the translation has got. */
  const translated = new Map<string, string>();
  /** The last query that printed everything. */
  let complete = { startedMs: performance.now(), tookMs: 0, rows: 0 };
  let problem: string | undefined;
  /** Most results have disappeared at once. A limit or a time window would drop a few at a time. */
  let wasEmptied = false;
  let goneBefore = 0;
  /** The inputs of this run whose results are still missing from an emptied store that fills again. */
  let deleted: number[] = [];
  /** The lines of the last query. Most come again, and a night has thousands. */
  let parsed = new Map<string, Row[]>();
  /** A query can have started in the previous run. */
  const toRunNs = (ms: number): number =>
    Math.max(0, Math.floor(clock.now() - (performance.now() - ms) * nsPerMs));

  const parse = (line: string): Row[] =>
    translation ? parseGroups(line, translation.findGroups) : parseLine(line, format);
  const report = (inputs: string, rows: readonly Row[], sinceNs: number): void => {
    const position = { partition: 0, offset: reported.size, sinceNs };
    const texts = rows.map(({ text }) => text);
    if (translation === undefined)
      for (const text of texts.slice(reported.get(inputs))) onResult(toLineRecord(text), position);
    else if (translated.get(inputs) !== String(texts)) {
      translated.set(inputs, String(texts));
      translation.replace(Number(inputs), texts.map(toLineRecord), position);
    }
    reported.set(inputs, Math.max(rows.length, reported.get(inputs) ?? 0));
  };
  const query = async (startedMs: number): Promise<void> => {
    const printed = await runQuery(command, context, stop.signal);
    const lines = (isTotal(format.results) ? joinPairs(printed) : printed)
      .split(/\r?\n/)
      .filter((line) => line !== '');
    // A result can appear before the answer that says whose id it has.
    if (format.returned !== undefined) parsed.clear();
    parsed = new Map(lines.map((line) => [line, parsed.get(line) ?? parse(line)]));
    const rows = lines.flatMap((line) => parsed.get(line)!);
    const byInputs = Map.groupBy(rows, ({ inputs }) => inputs);
    byInputs.delete('');
    const gone = [...reported.keys()]
      .flatMap((inputs) => (byInputs.has(inputs) ? [] : Number.parseInt(inputs, 10)))
      .flatMap((number) => translation?.listInputs(number) ?? number);
    const goneNow = gone.filter((number) => !late.isEarlier(number));
    if (goneNow.length > goneBefore) wasEmptied = rows.length < complete.rows / 2;
    goneBefore = goneNow.length;
    // A failing command can print nothing and still succeed, but it prints no new result then.
    const isRefilled =
      wasEmptied && (deleted.length > 0 || byInputs.keys().some((each) => !reported.has(each)));
    if (goneNow.length > 0 && !isRefilled)
      throw new EnvironmentError(
        `the output command no longer prints ${pluralize(gone.length, 'result')} that it printed earlier; ${printAll}. If it does, the store has lost or deleted these results${translation ? '' : orUpdates}`,
      );
    if (goneNow.length !== deleted.length) emit({ kind: 'results-deleted', numbers: goneNow });
    deleted = goneNow;
    if (deleted.length === 0) for (const number of gone) late.noticeGone(number);
    const sinceNs = toRunNs(complete.startedMs);
    for (const [inputs, copies] of byInputs) report(inputs, copies, sinceNs);
    complete = { startedMs, tookMs: Math.ceil(performance.now() - startedMs), rows: rows.length };
  };
  const polling = (async () => {
    while (!stop.signal.aborted) {
      const startedMs = performance.now();
      hurry = new AbortController();
      problem = await query(startedMs).then(
        () => undefined,
        ({ message }: Error) => shortenText(maskText(message), shownCharacters),
      );
      if (stop.signal.aborted) return;
      const startedNs = toRunNs(startedMs);
      emit({ kind: 'output-queried', startedNs, ...(problem !== undefined && { error: problem }) });
      await pause(pauseMs, AbortSignal.any([stop.signal, hurry.signal]));
    }
  })();
  return {
    async reachEnd(atMostMs, signal) {
      const nowMs = performance.now();
      hurry.abort();
      if (await waitUntil(async () => complete.startedMs > nowMs, { atMostMs, signal })) return true;
      throw new EnvironmentError(problem ?? describeTimeout(atMostMs));
    },
    findProblem() {
      const limit = [complete.rows, reported.size].find((rows) => looksLikeLimit(rows, command.line));
      if (problem !== undefined || limit === undefined) return problem;
      return `the output command stopped at exactly ${pluralize(limit, 'result')}; ${printAll}`;
    },
    hasLostResults: () => deleted.length > 0,
    getLagMs: () => pauseMs + 2 * complete.tookMs,
    async stop() {
      stop.abort();
      await polling;
    },
  };
}

const describeTimeout = (ms: number): string =>
  `the output command did not finish within ${formatDuration(ms)}`;

/** A number in the command, or a common page size. */
const looksLikeLimit = (rows: number, command: string): boolean =>
  rows >= 10 && (/^[15]0+$/.test(String(rows)) || new RegExp(`\\b${rows}\\b`).test(command));

/** A line is one result, unless it names several inputs, as a JSON array does. */
function parseLine(line: string, format: RecordFormat): Row[] {
  const { length } = format.hasFind ? [] : format.findInText(line);
  // A short id is recognized only as a line, so the row gets the id that kafka-chaos gave the input.
  const single = length === 1 && format.returned ? `${format.listIds(line)[0]} ${line}` : line;
  const texts = length < 2 ? [single] : format.listIds(line);
  return texts.map((text) => ({ text, inputs: format.findInText(text).join() }));
}

/** Each object of a JSON array is a row. */
const parseGroups = (line: string, findGroups: Translation['findGroups']): Row[] =>
  line
    .split(/(?<=\})\s*,\s*(?=\{)/)
    .map((text) => text.replace(/^\s*\[(?=\{)|(?<=\})\]\s*$/g, ''))
    .flatMap((text) => findGroups(toLineRecord(text)).map((group) => ({ text, inputs: String(group) })));

/** @returns the standard output. Error messages can quote ids, so they must not be taken for results. */
async function runQuery(command: Command, context: CommandContext, stopped: AbortSignal): Promise<string> {
  const timeout = AbortSignal.timeout(finishWithinMs);
  const signal = AbortSignal.any([stopped, timeout]);
  const { ending, stdout, stderr } = await launchCommand(command, context, { signal });
  if (ending === undefined) throw new EnvironmentError(describeTimeout(finishWithinMs));
  // Docker reports a missing program on the standard output.
  const errors = stderr || (stdout.startsWith('OCI runtime') ? stdout : '');
  requireSuccess(ending, 'the output command', () => lastLines(errors) || 'it printed no error');
  return stdout;
}

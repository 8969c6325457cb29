import { stripVTControlCharacters } from 'node:util';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { shortenText } from '../../../base/text/words.ts';
import { boilerplate, causePatterns } from '../../../kafka/workloads/start-failure.ts';
import type { Emit } from '../../../model/history/clock.ts';
import { getTemplate, isCrash, isNoise } from '../log-lines.ts';

interface PrintedError {
  line: string;
  rank: number;
}

interface CountedError extends PrintedError {
  count: number;
  lastMs: number;
}

/** A service can print errors in a loop, so only a few of each interval are recorded, with their counts. */
const intervalMs = 1_000;
const maxLineLength = 300;
/** The patterns would be slow on a dump of a large record. */
const maxReadLength = 2_000;

/** A secret that is cut short could not be recognized any more. */
const toQuote = (line: string): string => shortenText(maskText(line), maxLineLength);

/** A service that stops on purpose often says why in a line that is no error. */
export function trackLastLine(): { add(line: string): void; get(): string | undefined } {
  let last: string | undefined;
  return {
    add(printed) {
      const line = stripVTControlCharacters(printed.slice(0, maxReadLength));
      // The frames of a stack trace are indented.
      if (/^\S/.test(line) && !isNoise(line)) last = printed;
    },
    get: () => last && toQuote(stripVTControlCharacters(readJsonLine(last)?.line || last).trimEnd()),
  };
}

/**
 * @param isTested false for the other services of a Compose project
 * @returns a function for each line of its output
 */
export function recordErrors(service: string, emit: Emit, isTested = true): (line: string) => void {
  /** By template, in the order of their last appearance. */
  const held = new Map<string, CountedError>();
  const flush = (): void => {
    for (const { line, rank, count, lastMs } of selectCandidates([...held.values()]))
      emit({
        kind: 'pipeline-error',
        service,
        rank,
        count,
        line: toQuote(line),
        agoMs: Math.round(performance.now() - lastMs),
        ...(!isTested && { isOfOther: true }),
      });
    held.clear();
  };
  return (printed) => {
    const delayMs = Number(taskDelay.exec(printed)?.[1]);
    if (delayMs > 0) emit({ kind: 'tasks-delayed', service, delayMs });
    const error = readError(stripVTControlCharacters(printed).trimEnd());
    if (error === undefined) return;
    if (held.size === 0) setTimeout(flush, intervalMs).unref();
    const template = getTemplate(error.line.slice(0, maxReadLength));
    const count = 1 + (held.get(template)?.count ?? 0);
    held.delete(template);
    held.set(template, { ...error, count, lastMs: performance.now() });
  };
}

/** At most five: a crash, the two with the best rank, the most frequent, and the last before an exit. */
function selectCandidates(errors: readonly CountedError[]): CountedError[] {
  const telling = errors.filter(({ line }) => !isNoise(line.slice(0, maxReadLength))).reverse();
  const byRank = (a: CountedError, b: CountedError): number => a.rank - b.rank;
  const selected = new Set([
    telling.find(({ line }) => isCrash(line)),
    ...[...telling.toSorted(byRank), ...errors.toReversed().sort(byRank)].slice(0, 2),
    telling.toSorted((a, b) => b.count - a.count)[0],
    errors.at(-1),
  ]);
  return errors.filter((each) => selected.has(each));
}

/** The most telling first. The last one also matches the warnings of client libraries. */
const errorPatterns = [
  ...causePatterns.slice(0, 2),
  /(?<!\|)\b(ERROR|FATAL|SEVERE|CRITICAL|level=(error|fatal))\b/,
  causePatterns[2]!,
];
const harmlessLevel = /\b(INFO|DEBUG|TRACE|level=(info|debug|trace))\b/;
/** In SQL statements, states and counters, words such as FAILED are data. */
const data =
  /\b(select .+ from|insert into|update \S+ set|delete from|(create|alter) (table|type)) .*|\b(status|state)\W+\w+|\b\w+[=:] ?(0|null|<?nil>?|none|false)(?![\w.])/gi;

/** @returns undefined if the line reports no error */
function readError(printed: string): PrintedError | undefined {
  const { level, line } = readJsonLine(printed) ?? { level: '', line: printed };
  const words = `${line.slice(0, maxReadLength).replaceAll(data, '')} ${level}`;
  if (boilerplate.test(line) || harmlessLevel.test(level || words)) return undefined;
  const rank = errorPatterns.findIndex((pattern) => pattern.test(words));
  return rank === -1 ? undefined : { line, rank };
}

/** pino and bunyan number their levels from 10 to 60. */
const numberedLevels = ['', 'TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL'];

/** The message of a structured log entry, and its error. The other fields would fill the quote. */
function readJsonLine(printed: string): { level: string; line: string } | undefined {
  if (!printed.startsWith('{')) return undefined;
  try {
    const entry = JSON.parse(printed);
    const level = entry.level ?? entry.severity ?? entry.levelname ?? entry['log.level'] ?? '';
    const error = entry.error ?? entry.err ?? entry.exception ?? entry.stack_trace;
    const parts = [entry.message ?? entry.msg ?? entry.event, error?.message ?? error]
      .filter((part) => typeof part === 'string' && part !== '')
      .map((part) => part.split('\n')[0]);
    return {
      level: numberedLevels[level / 10] ?? String(level).toUpperCase(),
      line: [...new Set(parts)].join(': '),
    };
  } catch {
    return undefined;
  }
}

/** Kafka Connect logs this as routine, although its connectors stand still. */
const taskDelay = / with rebalance delay: (\d+)/;

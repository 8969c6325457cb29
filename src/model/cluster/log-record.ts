/** The layouts in which Kafka and ZooKeeper nodes write a message: those of Log4j's patterns, and JSON. */

import { shortenText } from '../../base/text/words.ts';

export interface LogRecord {
  /** In upper case, such as ERROR. */
  level: string;
  /** Empty if the line names none. */
  logger: string;
  message: string;
  /** The stack trace, if the layout has it in the same line. */
  trace?: string[];
}

/** A request in a message can have a megabyte. */
export const longestText = 400;

const levels = 'TRACE|DEBUG|INFO|WARN|ERROR|FATAL';
/** A date, a time or a thread can precede the level. */
const levelPrefix = new RegExp(String.raw`^(?:[[\d]\S* ){0,3}?\[?(${levels})(?: *\])? +`);
const anyLevel = new RegExp(String.raw`\b(?:${levels})\b`);
/** Kafka's layout ends with the logger, and that of Strimzi with the thread, or it begins with both. */
const loggerSuffix = / \(([\w$]+\.[\w.$]+)\)(?: \[[^\]]*\])?$/;
const loggerPrefix = /^(?:[\d:.,TZ-]+ ){0,2}\[[^\]]*\] ([\w.$]+)(?::\d+)? - /;

/** @returns undefined for a line that continues a message, and for an unknown layout */
export function parseLogRecord(line: string): LogRecord | undefined {
  if (line.startsWith('{')) return parseJsonRecord(line);
  const [prefix, level] = levelPrefix.exec(line) ?? [];
  return prefix === undefined ? undefined : { level: level!, ...splitLogger(line.slice(prefix.length)) };
}

/** Whether a line looks like the start of a message, in whatever layout. */
export const resemblesRecord = (line: string): boolean =>
  line.startsWith('{') || anyLevel.test(line.slice(0, longestText));

export function splitLogger(text: string): Pick<LogRecord, 'logger' | 'message'> {
  const [prefix = '', before] = loggerPrefix.exec(text.slice(0, longestText)) ?? [];
  const [suffix = '', after] = loggerSuffix.exec(text.slice(-longestText)) ?? [];
  const message = text.slice(prefix.length, text.length - suffix.length).trim();
  return { logger: before ?? after ?? '', message: shortenText(message, longestText) };
}

/** The fields of Log4j's JsonLayout, of Logstash's layouts, and of the Elastic Common Schema. */
interface JsonFields {
  [name: string]: unknown;
  exception?: { stacktrace?: unknown } | null;
  thrown?: Thrown | null;
}

interface Thrown {
  name?: unknown;
  message?: unknown;
  cause?: Thrown | null;
}

function parseJsonRecord(line: string): LogRecord | undefined {
  let fields: JsonFields;
  try {
    fields = JSON.parse(line);
  } catch {
    return undefined;
  }
  const level = findText(fields.level, fields['log.level'], fields.severity).toUpperCase();
  const message = findText(fields.message, fields.msg);
  if (!anyLevel.test(level) || message === '') return undefined;
  const trace = findText(fields.stack_trace, fields['error.stack_trace'], fields.exception?.stacktrace);
  return {
    level,
    logger: findText(fields.logger_name, fields.loggerName, fields['log.logger'], fields.logger),
    message: shortenText(message.trim(), longestText),
    trace: fields.thrown ? [describeRoot(fields.thrown)] : trace.split('\n'),
  };
}

const findText = (...values: unknown[]): string => values.find((each) => typeof each === 'string') ?? '';

const describeRoot = ({ name, message, cause }: Thrown): string =>
  cause ? describeRoot(cause) : [name, message].filter(Boolean).join(': ');

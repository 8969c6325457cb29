/** Finds the errors in the log of a Kafka or ZooKeeper node, each with the root cause of its stack trace. */

import { shortenText } from '../../base/text/words.ts';
import { type LogRecord, longestText, parseLogRecord, resemblesRecord, splitLogger } from './log-record.ts';

export interface LoggedError {
  /** Empty if the JVM printed the error itself. */
  logger: string;
  message: string;
  /** The innermost exception of the stack trace, such as "java.io.IOException: No space left on device". */
  cause?: string;
  /** The process announces its exit. */
  isFatal?: true;
  /** The thread that the error has ended, while the process was not shutting down. */
  deadThread?: string;
}

/**
 * Why a log cannot show that all threads of its node are alive: it had no message, its layout is unknown, or
 * it had no message of the log cleaner.
 */
export const logGaps = ['no-message', 'unknown-layout', 'no-cleaner'] as const;
export type LogGap = (typeof logGaps)[number];

/** The time that every driver puts first. */
const timePrefix = /^\[\d{4}-\d\d-\d\dT[^\]]*\] /;
const frameOfKafka = /^\tat (?:kafka|org\.apache\.(?:kafka|zookeeper))\./;
const exceptionLine = /^(?:Caused by: )?((?:[a-z]\w*\.)+[A-Z][\w$]*(?::.*)?)$/;
const uncaught = /^(Exception in thread "([^"]*)") (.*)/;
const ofJvm =
  /^(?:# (?=There is insufficient memory| *SIG[A-Z]+ \()|(?=Error: |Terminating due to java\.))(.*)/;

const fatal =
  /fatal (?:fault|exception|error)|^Exception in thread "main"|Shut(?:ting )?down (?:broker )?because|Halting|exiting abnormally|unrecoverable error/i;
/** The last words of a ShutdownableThread, a coordinator's thread, a KafkaEventQueue, and a KafkaThread. */
const threadDeath =
  /\[([^[\]]+)\]:? (?:Error due to|Exiting with exception\.|event handler thread exiting with exception)(?: *[([].*)?$|Uncaught exception in thread '([^']+)'/;
const shutdown =
  /Terminating process due to signal|\[(?:Kafka|Broker|Controller)Server id=\d+\] shutting down/;
const start =
  /Registered signal handlers|Transition from SHUTDOWN to STARTING|Server (?:id|nodeId)=\d+\] (?:Kafka Server )?started/;
const ofCleaner = /LogCleaner|kafka-log-cleaner-thread/;

export interface LineCounts {
  records: number;
  ofCleaner: number;
  /** Lines that look like messages in an unknown layout. */
  unknown: number;
}

/** @returns undefined if the log would show the death of any thread */
export function findLogGap(
  { records, ofCleaner, unknown }: LineCounts,
  isBroker: boolean,
): LogGap | undefined {
  // A start script or an agent can have another layout than Kafka.
  if (unknown > records) return 'unknown-layout';
  if (records === 0) return 'no-message';
  return isBroker && ofCleaner === 0 ? 'no-cleaner' : undefined;
}

export interface ErrorReader {
  addLine(line: string): void;
  /**
   * Reports the error that is being read. Otherwise, only the next message shows that its trace has ended.
   */
  flush(): void;
}

/**
 * Reads the log of a node, which can include several starts.
 * @param report also gets the first line of the error, which has its time
 * @param counts is updated with each line
 */
export function createErrorReader(
  report: (error: LoggedError, firstLine: string) => void,
  counts: LineCounts = { records: 0, ofCleaner: 0, unknown: 0 },
): ErrorReader {
  let open: { error: LoggedError; firstLine: string; otherThread?: string } | undefined;
  let isShuttingDown = false;
  const flush = (): void => {
    if (open !== undefined) report(open.error, open.firstLine);
    open = undefined;
  };
  const begin = (firstLine: string, error: LoggedError, { isFatal = false } = {}): void => {
    flush();
    const thread = threadDeath.exec(error.message)?.slice(1).find(Boolean);
    if (isFatal || fatal.test(error.message)) error.isFatal = true;
    else if (thread !== undefined && !isShuttingDown) error.deadThread = thread;
    open = { error, firstLine };
  };
  const addDetail = (text: string): void => {
    if (open === undefined) return;
    const exception = exceptionLine.exec(shortenText(text, longestText))?.[1];
    if (exception !== undefined) open.error.cause = exception;
    // The logger follows the last line of a message.
    else if (open.error.cause === undefined) open.error.logger ||= splitLogger(text).logger;
  };
  const addRecord = (line: string, { level, logger, message, trace = [] }: LogRecord): void => {
    counts.records++;
    if (ofCleaner.test(logger) || ofCleaner.test(message)) counts.ofCleaner++;
    // A KafkaEventQueue logs the death of its thread as a warning.
    if (level === 'ERROR' || level === 'FATAL' || (level === 'WARN' && threadDeath.test(message))) {
      begin(line, { logger, message }, { isFatal: level === 'FATAL' });
      trace.forEach(addDetail);
      return;
    }
    isShuttingDown = isShuttingDown ? !start.test(message) : shutdown.test(message);
    flush();
  };
  return {
    flush,
    addLine(line) {
      const content = line.replace(timePrefix, '');
      if (content.startsWith('\t')) {
        // Any other thread can belong to an agent or a plugin.
        if (open?.otherThread !== undefined && frameOfKafka.test(content))
          open.error.deadThread = open.otherThread;
        return;
      }
      const record = parseLogRecord(content);
      if (record !== undefined) return addRecord(line, record);
      if (resemblesRecord(content)) counts.unknown++;
      const [, ofThread, thread, exception] = uncaught.exec(content) ?? [];
      const lastWords = ofJvm.exec(content)?.[1];
      if (ofThread !== undefined) begin(line, splitLogger(ofThread));
      if (thread !== undefined && !open!.error.isFatal && !isShuttingDown) open!.otherThread = thread;
      if (lastWords !== undefined) begin(line, splitLogger(lastWords), { isFatal: true });
      else addDetail(exception ?? content);
    },
  };
}

/** Errors are of one kind if they have the same logger and exception, or else begin with the same words. */
export function identifyError({ logger, message, cause }: Omit<LoggedError, 'isFatal'>): string {
  const words = removeContext(message).match(/(?<!\S)[A-Za-z]+(?!\S)/g) ?? [];
  return `${logger}: ${cause?.split(':')[0] ?? words.slice(0, 4).join(' ')}`;
}

/** Many messages begin with their node, such as "[Broker id=2]". */
const removeContext = (message: string): string => message.replace(/^\[[^\]]*\]:? /, '');

/** In a quote, the exception says more than the message. */
const longestQuoted = { message: 110, cause: 240 };

/** For a verdict: "Error starting LogManager: RuntimeException: The log dir …", with quotation marks. */
export function quoteError({ message, cause }: Pick<LoggedError, 'message' | 'cause'>): string {
  const text = removeContext(message).replace(/[.:]$/, '');
  if (cause === undefined) return `"${shortenText(text, longestQuoted.cause)}"`;
  // Kafka prints its objects with all of their fields.
  const exception = cause
    .replace(/^(?:[a-z]\w*\.)+/, '')
    .replace(/(?<=\w\([^(),]+), [^()]{40,}(?=\))/g, ', …');
  const context = text.replace(/ due to \w+Exception$/, '');
  return `"${shortenText(context, longestQuoted.message)}: ${shortenText(exception, longestQuoted.cause)}"`;
}

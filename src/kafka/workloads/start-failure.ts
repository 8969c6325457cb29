/**
 * Explains why a program of the user did not start: the line of its output that names the cause, and where to
 * read the rest.
 */
import { stripVTControlCharacters } from 'node:util';
import { shortenText } from '../../base/text/words.ts';
import { type Access, getMechanism, getProtocol } from '../../model/cluster/access.ts';

/** The most telling first. In a chain of exceptions, the last one is the root cause. */
export const causePatterns = [
  /^Caused by: /,
  /(Error|Exception)( \[\w+\])?: |^(panic|fatal error): /,
  /error|exception|fatal|fail|refused|denied|not found|no such|cannot/i,
  /./,
];
/**
 * Indented lines are stack frames and source code. The others are what Node and package managers print after
 * any error.
 */
export const boilerplate =
  /^(\s|$|Node\.js v\d|npm (error|ERR!|notice)|error Command failed|make(\[\d+\])?: \*\*\*)/;
const maxCauseLength = 200;

/** @returns undefined if the program printed nothing */
export function findCause(output: readonly string[]): string | undefined {
  const lines = output.map((line) => stripVTControlCharacters(line).trimEnd());
  const candidates = lines.filter((line) => !boilerplate.test(line));
  const matches = causePatterns.map((pattern) => candidates.findLast((line) => pattern.test(line)));
  const cause = matches.find((line) => line !== undefined) ?? lines.findLast((line) => line !== '');
  return cause && shortenText(cause.trim(), maxCauseLength);
}

interface FailedStart {
  /** What happened, such as "the application exited 3 times during startup". */
  problem: string;
  /** The last lines of its output. */
  output: readonly string[];
  /** Without a file, the message has the end of the output instead. */
  logFile: string | undefined;
  access: Access;
}

const linesWithoutFile = 20;

export function explainFailedStart({ problem, output, logFile, access }: FailedStart): string {
  const cause = findCause(output);
  const log =
    logFile === undefined
      ? `Its last output:\n${output.slice(-linesWithoutFile).join('\n')}`
      : `Log: ${logFile}`;
  return [
    problem,
    ...(cause === undefined ? ['It printed nothing.'] : [`From its output: ${cause}`, log]),
    ...describeSecurity(access),
  ].join('\n');
}

function describeSecurity(access: Access): string[] {
  const [protocol, mechanism] = [getProtocol(access), getMechanism(access)];
  if (protocol === 'PLAINTEXT') return [];
  if (access.tokenLogin !== undefined) {
    return [
      `The cluster requires a login with tokens (${protocol}, ${mechanism}). The service must get its own tokens, for example with the settings in the file in KAFKA_CLIENT_PROPERTIES.`,
    ];
  }
  const [needed, variables] =
    mechanism === undefined
      ? ['TLS', 'KAFKA_SSL_CA_LOCATION']
      : [`a login (${protocol}, ${mechanism})`, 'KAFKA_SASL_USERNAME and KAFKA_SASL_PASSWORD'];
  return [
    `The cluster requires ${needed}. Check that the service reads ${variables}, or the file in KAFKA_CLIENT_PROPERTIES.`,
  ];
}

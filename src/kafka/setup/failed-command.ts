/** Kafka's tools print their errors after the part of the answer that they already have. */
import { lineError } from '../../base/text/parse-yaml.ts';
import { findLine } from '../access/property-lines.ts';

/** Log4j also reports errors of its own, such as a log file that it cannot write. They do not stop a tool. */
const failure =
  /^[ \t]*(Error while executing |Error from server|Exception in thread |command terminated with exit code |(\[[^\]\n]{1,40}\] )?ERROR (org\.apache\.kafka|java)\.[\w.]+(Exception|Error)\b)/m;

/** @throws UsageError if the text has the error message of the command that printed it */
export function refuseFailedCommand(text: string): void {
  const offset = text.search(failure);
  if (offset !== -1)
    throw lineError(
      findLine(text, offset),
      'the command that wrote this file failed here, so its output is incomplete; fix that error, and run the command again',
    );
}

/** Ends the start early if the service says that it reads numbers, and processes nothing. */
import { UsageError } from '../../../base/errors.ts';
import type { PendingInputs } from './pending-inputs.ts';
import type { RecordFormat } from './records.ts';

const complaint = /Size of data received by (?:Long|Integer)Deserializer is not ([48])/;
/** The complaint can be about another topic. The inputs then still come out. */
const outputWithinMs = 10_000;

/** @returns a function for each line that the service prints */
export function watchKeyMismatch(
  format: RecordFormat,
  progress: Pick<PendingInputs, 'hasAny'>,
  fail: (error: Error) => void,
): (line: string) => void {
  let isDecided = format.check !== undefined;
  return (line) => {
    isDecided ||= progress.hasAny();
    const [quote, size] = (!isDecided && complaint.exec(line)) || [];
    if (quote === undefined) return;
    isDecided = true;
    const ofValue = 'write a "create" function (--record) that returns the value as bytes';
    const advice =
      format.keyBytes === Number(size)
        ? `The keys have that size already. If its values are numbers, ${ofValue}`
        : `If its keys are numbers, set --record-key '{key:${size === '8' ? 'long' : 'int'}}'. If its values are, ${ofValue}`;
    const error = new UsageError(`the service processes no input, and printed "${quote}". ${advice}`);
    setTimeout(() => progress.hasAny() || fail(error), outputWithinMs).unref();
  };
}

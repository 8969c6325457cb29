/** The process: its signals, its streams and its exit status. `commands/program.ts` has the commands. */
import { explainError } from './base/defect.ts';
import { exitStatus, Interruption } from './base/errors.ts';
import { observeStandardStreams } from './base/standard-streams.ts';
import { runProgram } from './entry/commands/program.ts';

const say = (line: string) => process.stderr.write(`${line}\n`);

const interruption = new AbortController();
let areSignalsHandled = false;

function handleSignals(onSignal?: (name: NodeJS.Signals) => void): AbortSignal {
  if (areSignalsHandled) return interruption.signal;
  areSignalsHandled = true;
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(name, () => {
      if (onSignal !== undefined) return onSignal(name);
      say(
        interruption.signal.aborted
          ? 'still cleaning up; please wait …'
          : `${name}: healing faults and cleaning up …`,
      );
      interruption.abort(new Interruption(`interrupted by ${name}`));
    });
  }
  // An error outside of the command, such as one in a callback, must not leave a cluster behind either.
  process.on('uncaughtException', (error) => {
    say(explainError(error));
    interruption.abort(error);
  });
  return interruption.signal;
}

const finishOutput = observeStandardStreams();
const status = await runProgram(process.argv.slice(2), { say, handleSignals });
const failure = await finishOutput();
if (failure !== undefined) await new Promise((done) => process.stderr.write(`${failure}\n`, done));
// Client libraries may keep timers and sockets of removed brokers, so the process would not end by itself.
process.exit(failure !== undefined && status === exitStatus.passed ? exitStatus.inconclusive : status);

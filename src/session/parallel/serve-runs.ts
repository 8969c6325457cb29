/** The worker's end of the connection to its command. */

import { once } from 'node:events';
import { explainError } from '../../base/defect.ts';
import { Interruption } from '../../base/errors.ts';
import { joinSuite } from '../../base/process-owner.ts';
import { unlessAborted } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { rememberSecret } from '../../base/secrets/known-secrets.ts';
import { maskLines } from '../../base/secrets/mask-text.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { TakeTurn } from '../../model/cluster/turn.ts';
import type { RunReporter } from '../../runner/run.ts';
import { type Assignment, type FromWorker, packErrors, type ToWorker } from './messages.ts';

/** For lines that belong to no run. It also works when the command has ended. */
export const sayDirectly: Say = maskLines((line) => void process.stderr.write(`${line}\n`));

/** The callback ignores the error if the command has ended. */
const send = (message: FromWorker): void => void process.send!(message, () => {});

const reporter: RunReporter = {
  say: maskLines((line) => send({ kind: 'say', line })),
  progress: maskLines((line) => send({ kind: 'progress', line })),
  happened: (event) => send({ kind: 'happened', event }),
  // Parallel runs do not show their partitions.
  show() {},
};

/**
 * Executes runs until the command disconnects or is killed. Returns when everything is cleaned up.
 * @param shared what outlives a run. A service can still revise its runs while it is disposed
 */
export async function serveRuns(
  execute: (
    assignment: Assignment,
    reporter: RunReporter,
    signal: AbortSignal,
    takeTurn: TakeTurn,
  ) => Promise<Run>,
  shared: AsyncDisposableStack,
): Promise<void> {
  if (!process.connected) return;
  let interruption = new AbortController();
  let running: Promise<void> | undefined;
  const interrupt = (by: string) => interruption.abort(new Interruption(`interrupted by ${by}`));
  let turn = Promise.withResolvers<void>();
  const takeTurn: TakeTurn = async (wanted) => {
    turn = Promise.withResolvers();
    send({ kind: 'wants-turn', turn: wanted });
    // An interrupted run cleans up at once.
    await unlessAborted(turn.promise, interruption.signal).catch(() => {});
  };

  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, interrupt);
  // Neither an error in a callback nor a closed output may leave a cluster behind.
  process.on('uncaughtException', (error) => {
    sayDirectly(explainError(error));
    interruption.abort(error);
  });
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});

  process.on('message', (message: ToWorker) => {
    if (message.kind === 'interrupt') return interrupt('the command');
    if (message.kind === 'your-turn') return turn.resolve();
    if (message.kind === 'clean-up') {
      running = shared.disposeAsync().finally(() => send({ kind: 'cleaned-up' }));
      return;
    }
    joinSuite(message.suiteId);
    for (const secret of message.secrets) rememberSecret(secret);
    interruption = new AbortController();
    const revised = (run: Run): void => send({ kind: 'revised', folder: message.plan.folder, run });
    running = execute(message, { ...reporter, revised }, interruption.signal, takeTurn)
      .then((run) => send({ kind: 'ended', run }))
      .catch((error) => send({ kind: 'failed', errors: packErrors(error) }));
  });
  await once(process, 'disconnect');
  interrupt('the end of the command');
  await running;
  await shared.disposeAsync();
}

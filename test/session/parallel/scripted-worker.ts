/** A worker without Docker. The name of the experiment says what a run does. */
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { UsageError } from '../../../src/base/errors.ts';
import { getOwnLabel, isSelfOrSibling } from '../../../src/base/process-owner.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { serveRuns } from '../../../src/session/parallel/serve-runs.ts';

const shared = new AsyncDisposableStack();
await serveRuns(async ({ plan: { experiment, folder } }, reporter, signal) => {
  const { name, shows } = experiment;
  reporter.progress(String(process.pid));
  if (name === 'refuse') throw new UsageError(shows);
  if (name === 'revise') shared.defer(() => reporter.revised!({ experiment: shows } as Run));
  if (name === 'linger') shared.defer(async () => void (signal.aborted || (await once(signal, 'abort'))));
  if (name === 'say') reporter.say(shows);
  if (name === 'unblock') writeFileSync(join(folder, 'unblocked'), '');
  while (name === 'block' && !existsSync(join(folder, 'unblocked')))
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  if (name === 'crash') void Promise.reject(new UsageError('thrown outside of the run'));
  if (name === 'wait' || name === 'crash') {
    await once(signal, 'abort');
    await nextTurn();
    writeFileSync(join(folder, 'cleaned'), '');
    throw signal.reason;
  }
  return { owner: getOwnLabel(), isSibling: isSelfOrSibling(shows) } as unknown as Run;
}, shared);
process.exit();

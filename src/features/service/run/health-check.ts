/**
 * The user's own service beside the probe: the run calls an address that shows whether its users are
 * served.
 */

import { errorBehindProxy } from '../../../judge/extensions/proxy-gap.ts';
import { describeExit } from '../../../judge/numbers/service-health.ts';
import { readLoggedWaits } from '../../../kafka/clients/logged-waits.ts';
import { startCalls } from '../../../kafka/workloads/calls.ts';
import { fetchHealth } from '../../../kafka/workloads/fetch-health.ts';
import type { RunningWorkload } from '../../../kafka/workloads/open-loop.ts';
import { type ProgramOptions, requireAnswer, startProgram } from '../../../kafka/workloads/program.ts';
import { createEmit, type RunClock } from '../../../model/history/clock.ts';
import type { Entry } from '../../../model/history/entry.ts';

interface HealthCheckOptions extends Omit<ProgramOptions, 'command'> {
  /** Missing for a service that runs already. */
  command?: string | undefined;
  intervalMs: number;
  record(entry: Entry): void;
}

const callTimeoutMs = 10_000;

/** Returns when the address answers. Throws like `startProgram`. */
export async function startHealthCheck(
  clock: RunClock,
  { command, intervalMs, record, ...options }: HealthCheckOptions,
): Promise<RunningWorkload> {
  const emit = createEmit(clock, record);
  if (command === undefined) await requireAnswer(options.health, options.signal);
  let hasProxyError = false;
  const program =
    command === undefined
      ? undefined
      : await startProgram({
          ...options,
          command,
          onLine(line) {
            hasProxyError ||= line.includes(errorBehindProxy);
            for (const wait of readLoggedWaits(line)) emit({ kind: 'app-wait', ...wait });
          },
          onRestart(reason) {
            emit({
              kind: 'note',
              what: describeExit(reason, hasProxyError),
              ...(hasProxyError && { hasProxyError }),
            });
            hasProxyError = false;
          },
        });
  const calls = startCalls(clock, {
    name: 'app',
    intervalMs,
    timeoutMs: callTimeoutMs,
    record,
    call: (signal) => fetchHealth(options.health, signal),
  });
  return {
    async stop() {
      await calls.stop();
      await program?.stop();
    },
  };
}

import { z } from 'zod';
import { EnvironmentError } from '../../base/errors.ts';
import { describeEnding } from '../../base/launch.ts';
import { runShell } from '../../base/run-command.ts';
import { writeClientFiles } from '../../kafka/access/client-files.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { defineStep } from './step.ts';
import { findError } from './try-program.ts';

/** A change that somebody else makes: a script that reassigns partitions, or upgrades the cluster. */
export const command = defineStep({
  kind: 'command',
  summary: 'runs your own command, such as a script that changes the cluster, and waits until it exits',
  schema: z.strictObject({
    do: z.literal('command'),
    run: z
      .string()
      .min(1)
      .describe(
        'a shell command; it gets the broker addresses in KAFKA_BOOTSTRAP_SERVERS, and the test topic in KAFKA_CHAOS_TOPIC',
      ),
    atMostMs: milliseconds,
  }),
  describe: ({ run, atMostMs }) => `run "${run}", at most ${atMostMs / 1000} s`,
  phase: 'fault',
  leavesTraces: true,
  endsNodes: true,
  async execute({ run, atMostMs }, { cluster, topic, clock, emit, signal }) {
    using files = writeClientFiles(cluster.access);
    const beganNs = clock.now();
    const env = { ...process.env, ...files.environment, KAFKA_CHAOS_TOPIC: topic };
    const limit = AbortSignal.any([signal, AbortSignal.timeout(atMostMs)]);
    const ending = await runShell(run, limit, { env, group: 'dependent' });
    signal.throwIfAborted();
    if (ending === undefined)
      throw new EnvironmentError(`"${run}" was still running after ${atMostMs / 1000} s`);
    if (ending.status !== 0)
      throw new EnvironmentError(`"${run}" ${describeEnding(ending)}: ${findError(ending.output)}`);
    const tookMs = Math.round((clock.now() - beganNs) / 1e6);
    emit({ kind: 'action', what: 'command', tookMs, detail: run });
  },
});

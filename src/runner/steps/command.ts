/** A change that somebody else makes: a script that reassigns partitions, or upgrades the cluster. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { z } from 'zod';
import { writeClientFiles } from '../../access/client-files.ts';
import { runAfterThisProcess } from '../../base/after-process.ts';
import { EnvironmentError } from '../../base/errors.ts';
import { endGroup } from '../../base/process-group.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { defineStep } from './step.ts';
import { findError } from './try-program.ts';

const printedAtMost = 100_000;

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
    const child = spawn(run, { shell: true, detached: true, env, stdio: ['ignore', 'pipe', 'pipe'] });
    using _ = runAfterThisProcess('kill', '-9', `-${child.pid}`);
    let printed = '';
    const keep = (text: Buffer) => {
      printed = `${printed}${text}`.slice(-printedAtMost);
    };
    child.stdout.on('data', keep);
    child.stderr.on('data', keep);
    try {
      const limit = AbortSignal.any([signal, AbortSignal.timeout(atMostMs)]);
      const [status, ending] = await once(child, 'close', { signal: limit });
      if (status !== 0) {
        const how = ending === null ? `exited with status ${status}` : `was killed by ${ending}`;
        throw new EnvironmentError(`"${run}" ${how}: ${findError(printed)}`);
      }
    } catch (error) {
      await endGroup(child);
      signal.throwIfAborted();
      if (error instanceof EnvironmentError) throw error;
      throw new EnvironmentError(`"${run}" was still running after ${atMostMs / 1000} s`);
    }
    const tookMs = Math.round((clock.now() - beganNs) / 1e6);
    emit({ kind: 'action', what: 'command', tookMs, detail: run });
  },
});

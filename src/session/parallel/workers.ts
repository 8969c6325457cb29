/**
 * Executes parallel runs in separate processes, because a probe stalls while its process evaluates another
 * run. A worker stays for further runs, so that they can reuse its cluster.
 */

import { randomUUID } from 'node:crypto';
import { addAbortListener } from 'node:events';
import { EnvironmentError } from '../../base/errors.ts';
import { describeEnding, launchModule } from '../../base/launch.ts';
import type { Say } from '../../base/say.ts';
import { listSecrets } from '../../base/secrets/known-secrets.ts';
import { originalDockerHost } from '../../drivers/docker/engine/address.ts';
import { connectEngine } from '../../drivers/docker/engine/engine.ts';
import { removeLeftovers } from '../../drivers/docker/environment.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { TakeTurn } from '../../model/cluster/turn.ts';
import type { RunReporter } from '../../runner/run.ts';
import type { Executor } from '../../runner/suite/run-suite.ts';
import { installedPrograms } from '../installed.ts';
import type { DriverRequest } from '../prepare-driver.ts';
import { type Assignment, type FromWorker, type ToWorker, unpackErrors } from './messages.ts';

interface Worker {
  execute(assignment: Assignment, reporter: RunReporter, signal: AbortSignal): Promise<Run>;
  /** Returns when the process and its clusters are gone. */
  stop(): Promise<void>;
}

/** @returns a function that opens an executor. Each executor starts its worker with its first run. */
export function prepareWorkers(
  driver: DriverRequest,
  say: Say,
  program = installedPrograms.worker!,
): (takeTurn: TakeTurn) => Executor {
  const suiteId = randomUUID();
  return (takeTurn) => {
    let worker: Worker | undefined;
    const stop = async () => {
      await worker?.stop();
      worker = undefined;
    };
    return {
      async run(plan, reporter, signal) {
        signal.throwIfAborted();
        worker ??= startWorker(program, say, takeTurn);
        const assignment: Assignment = { kind: 'run', plan, driver, suiteId, secrets: listSecrets() };
        try {
          return await worker.execute(assignment, reporter, signal);
        } catch (error) {
          // The process may be dead or damaged, so the next run gets a new one.
          await stop();
          throw error;
        }
      },
      [Symbol.asyncDispose]: stop,
    };
  };
}

function startWorker(program: string, say: Say, takeTurn: TakeTurn): Worker {
  const { child, exited } = launchModule(program, [], {
    env: { ...process.env, DOCKER_HOST: originalDockerHost },
    // JSON has no Infinity.
    serialization: 'advanced',
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const ended = exited.then(describeEnding);
  // If a message cannot be sent, `ended` has the reason.
  const send = (message: ToWorker) => child.connected && child.send(message, () => {});
  const interrupt = () => send({ kind: 'interrupt' });
  /** By the folder of their run. */
  const reporters = new Map<string, RunReporter>();
  let lastSignal: AbortSignal | undefined;
  child.on('message', (message: FromWorker) => {
    if (message.kind === 'revised') reporters.get(message.folder)?.revised?.(message.run);
    if (message.kind === 'wants-turn') void takeTurn(message.turn).then(() => send({ kind: 'your-turn' }));
    if (message.kind === 'cleaned-up' && child.connected) child.disconnect();
  });
  return {
    async execute(assignment, reporter, signal) {
      reporters.set(assignment.plan.folder, reporter);
      lastSignal = signal;
      send(assignment);
      const { promise, resolve, reject } = Promise.withResolvers<Run>();
      const receive = (message: FromWorker) => {
        if (message.kind === 'ended') resolve(message.run);
        else if (message.kind === 'failed') reject(unpackErrors(message.errors));
        else if (message.kind === 'happened') reporter.happened(message.event);
        else if ('line' in message) reporter[message.kind](message.line);
      };
      const advice = 'if the machine ran out of memory, reduce --parallel';
      void ended.then((how) => reject(new EnvironmentError(`the process of this run ${how}; ${advice}`)));
      child.on('message', receive);
      signal.addEventListener('abort', interrupt);
      try {
        return await promise;
      } finally {
        child.off('message', receive);
        signal.removeEventListener('abort', interrupt);
      }
    },
    async stop() {
      // The worker may still be waiting for the late duplicates of its last run.
      using _ = lastSignal && addAbortListener(lastSignal, interrupt);
      send({ kind: 'clean-up' });
      await ended;
      if (child.exitCode !== 0) await removeAbandonedClusters(say);
    },
  };
}

async function removeAbandonedClusters(say: Say): Promise<void> {
  try {
    await removeLeftovers(await connectEngine({ install: false, say }), say);
  } catch (error) {
    say(
      `could not remove the cluster of a killed run; the next run will try again: ${(error as Error).message}`,
    );
  }
}

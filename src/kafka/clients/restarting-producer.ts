/**
 * The producer of a library in this process. It is replaced when the library crashes, because its state is
 * then unknown.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Attempt, Producer } from '../requests/attempt.ts';
import { createCrashGuard } from './crash-guard.ts';
import type { ProducerOptions } from './library.ts';

/** As the manager of a service does when its process has ended. */
export const restartAfterMs = 1_000;

const error = { name: 'CLIENT_CRASHED' };

/**
 * Sends that are open at a crash have an unknown outcome, and those until the restart fail.
 * @throws if the first producer cannot be opened
 */
export async function openRestartingProducer(
  open: (options: ProducerOptions) => Promise<Producer>,
  options: ProducerOptions,
): Promise<Producer> {
  let current: Producer | undefined;
  let isClosed = false;

  async function start(): Promise<void> {
    const guard = createCrashGuard(options.onCrash);
    const producer = await guard.call(() => open(options));
    const close = (): Promise<void> => guard.call(() => producer.close()).catch(guard.ignoreCrash);
    if (isClosed) return await close();
    current = {
      send: (partition, value) =>
        guard
          .call(() => producer.send(partition, value))
          .catch((thrown): Attempt => {
            guard.ignoreCrash(thrown);
            return { outcome: 'unknown', error };
          }),
      close,
    };
    guard.crashed.addEventListener('abort', () => {
      current = undefined;
      close().catch(() => {});
      void restart();
    });
  }

  async function restart(): Promise<void> {
    while (current === undefined && !isClosed) {
      await sleep(restartAfterMs);
      // The cluster may still be down.
      if (!isClosed) await start().catch(() => {});
    }
  }

  await start();
  return {
    send: async (partition, value) => (await current?.send(partition, value)) ?? { outcome: 'fail', error },
    async close() {
      isClosed = true;
      await current?.close();
    },
  };
}

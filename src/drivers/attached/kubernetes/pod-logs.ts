/** Follows the log of Kafka in a pod. */
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { PodContainer } from '../cluster-file.ts';
import { addTime } from '../log-times.ts';
import type { Kubectl } from './kubectl.ts';

/** kubectl fails at once while a container is starting, and must not be repeated in a busy loop. */
const retryMs = 500;

export async function* followPodLog(
  kubectl: Kubectl,
  { name, container }: PodContainer,
  since: Date,
  signal?: AbortSignal,
): AsyncGenerator<string> {
  const options = [
    '--follow',
    '--timestamps',
    `--since-time=${since.toISOString()}`,
    `--container=${container}`,
  ];
  const program = kubectl.start(['logs', name, ...options]);
  const lines = new PassThrough({ objectMode: true });
  program.onLine((line) => lines.write(addTime(line)));
  void program.ended.then(() => lines.end());
  signal?.addEventListener('abort', program.end, { once: true });
  try {
    if (!signal?.aborted) yield* lines;
    if (!signal?.aborted) await sleep(retryMs);
  } finally {
    signal?.removeEventListener('abort', program.end);
    await program.end();
  }
}

/** The memory and the file descriptors of a container. Its engine can be on another machine. */
import type Docker from 'dockerode';
import type { Usage } from '../../../../base/process-usage.ts';
import { unlessAborted } from '../../../../base/promises.ts';
import { executeIn } from '../../../../drivers/docker/execute.ts';
import { readMemoryUse } from '../../../../drivers/docker/memory.ts';

const readWithinMs = 3_000;

export async function readContainerUsage(container: Docker.Container): Promise<Usage> {
  const attempt = <T>(work: Promise<T>): Promise<T | undefined> =>
    unlessAborted(work, AbortSignal.timeout(readWithinMs)).catch(() => undefined);
  const [memory, descriptors] = await Promise.all([
    attempt(readMemoryUse(container)),
    attempt(countDescriptors(container)),
  ]);
  return { memoryBytes: memory?.usedBytes || undefined, descriptors: descriptors || undefined };
}

/** @returns 0 if the image has no shell */
async function countDescriptors(container: Docker.Container): Promise<number> {
  const { exitCode, stdout } = await executeIn(container, ['sh', '-c', 'echo $$ /proc/[0-9]*/fd/*']);
  const [shell, ...paths] = stdout.split(' ');
  return exitCode ? 0 : paths.filter((path) => !path.startsWith(`/proc/${shell}/`)).length;
}

import type { RemoteProgram } from '../../../base/remote-program.ts';
import { RefusedError } from '../../../model/cluster/abilities/processes.ts';
import type { PodContainer } from '../cluster-file.ts';
import type { PodContext } from './pod-context.ts';
import { formatScript } from './scripts.ts';

export type Signal = 'SIGKILL' | 'SIGTERM' | 'SIGQUIT';

/**
 * @returns after the signal was sent, the program that has sent it. After SIGTERM, that program ends with the
 *   process.
 * @throws EnvironmentError if the signal was not sent
 */
export async function sendSignal(
  context: PodContext,
  place: PodContainer,
  signal: Signal,
): Promise<RemoteProgram> {
  const program = await startSender(context, place, signal);
  await program.readFirstLine().catch((cause: Error) => {
    const message = `cannot send ${signal} to Kafka in pod ${place.name}: ${cause.message}`;
    // The container can end before the output has arrived.
    if (!/exit code 137/.test(cause.message)) throw new RefusedError(message, { cause });
  });
  return program;
}

/** The JVM has handlers for the other signals, so even process 1 gets them. */
async function startSender(
  { kubectl, helpers, limits }: PodContext,
  place: PodContainer,
  signal: Signal,
): Promise<RemoteProgram> {
  const execute = (script: string[]) => kubectl.execute(place.name, place.container, script);
  if (signal !== 'SIGKILL' || !limits.firstProcesses.has(place.name))
    return execute(formatScript('signal', signal.replace('SIG', '')));
  if (limits.helpers.includes('process')) return await helpers.start(place, 'process', ['kill', '1']);
  return execute(formatScript('exhaustCpuTime'));
}

/**
 * Toxiproxy in the network of one node (compose/fault-tools/node-host/intercept.go). It ends with this
 * process.
 */
import { EnvironmentError } from '../../base/errors.ts';
import { unlessAborted } from '../../base/promises.ts';
import type { RemoteProgram } from '../../base/remote-program.ts';

export interface Interceptor extends Pick<RemoteProgram, 'hasEnded' | 'end'> {
  /**
   * Sends a request to Toxiproxy's API.
   * @throws EnvironmentError with the status code
   */
  call(method: string, path: string, body?: unknown): Promise<unknown>;
}

/** Toxiproxy's own limit for a request is 25 s. */
const answersWithinMs = 30_000;

/** @param program runs the command `intercept` in the network of the node */
export function createInterceptor(program: RemoteProgram, node: string): Interceptor {
  const pending = new Map<number, PromiseWithResolvers<unknown>>();
  let lastId = 0;
  const createError = (reason: string) =>
    new EnvironmentError(`Toxiproxy in the network of ${node}: ${reason}`);
  program.onLine((line) => {
    const { id, status, body } = JSON.parse(line) as { id: number; status: number; body: string };
    if (status < 300) pending.get(id)?.resolve(body === '' ? undefined : JSON.parse(body));
    else pending.get(id)?.reject(createError(`status code ${status}, ${body.trim()}`));
    pending.delete(id);
  });
  const failure = program.ended.then((lastError) => createError(lastError || 'its container has exited'));
  void failure.then((error) => {
    for (const { reject } of pending.values()) reject(error);
  });
  return {
    async call(method, path, body = null) {
      if (program.hasEnded()) throw await failure;
      const answer = Promise.withResolvers<unknown>();
      pending.set(++lastId, answer);
      program.send(JSON.stringify({ id: lastId, method, path, body }));
      const limit = AbortSignal.timeout(answersWithinMs);
      return await unlessAborted(answer.promise, limit).catch((error: unknown) => {
        throw limit.aborted ? createError(`no response within ${answersWithinMs / 1_000} s`) : error;
      });
    },
    hasEnded: program.hasEnded,
    end: program.end,
  };
}

/** A container with Toxiproxy in the network of one node (compose/fault-tools/node-host/intercept.go). It ends with this process. */
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';
import { type Duplex, PassThrough } from 'node:stream';
import { EnvironmentError } from '../base/errors.ts';
import { unlessAborted } from '../base/promises.ts';
import { startContainer } from '../docker/container.ts';
import { hostProgram } from '../docker/links.ts';
import type { Engine } from './containers.ts';

export interface Interceptor {
  /**
   * Sends a request to Toxiproxy's API.
   * @throws EnvironmentError with the status code
   */
  call(method: string, path: string, body?: unknown): Promise<unknown>;
  hasEnded(): boolean;
  end(): Promise<void>;
}

/** Toxiproxy's own limit for a request is 25 s. */
const answersWithinMs = 30_000;

/** @param container of the node */
export async function startInterceptor(
  { docker, image }: Engine,
  cluster: string,
  container: string,
): Promise<Interceptor> {
  const helper = await startContainer(docker, cluster, `proxy-${randomBytes(4).toString('hex')}`, {
    Image: image,
    Entrypoint: [hostProgram],
    Cmd: ['intercept'],
    OpenStdin: true,
    StdinOnce: true,
    HostConfig: { NetworkMode: `container:${container}`, CapDrop: ['ALL'], CapAdd: ['NET_ADMIN'] },
  });
  // dockerode's `attach` would send its options as the first bytes of the input.
  const stream = await new Promise<Duplex>((resolve, reject) => {
    const path = `/containers/${helper.id}/attach?stream=1&stdin=1&stdout=1&stderr=1`;
    const request = {
      path,
      method: 'POST',
      isStream: true,
      hijack: true,
      statusCodes: { 200: true },
    };
    docker.modem.dial(request, (error, opened) => (error ? reject(error) : resolve(opened as Duplex)));
  });
  const [output, errors] = [new PassThrough(), new PassThrough()];
  docker.modem.demuxStream(stream, output, errors);
  let lastError = 'its container has exited';
  createInterface({ input: errors }).on('line', (line) => {
    lastError = line;
  });

  const pending = new Map<number, PromiseWithResolvers<unknown>>();
  let lastId = 0;
  let hasEnded = false;
  const createError = (reason: string) =>
    new EnvironmentError(`Toxiproxy in the network of ${container}: ${reason}`);
  createInterface({ input: output }).on('line', (line) => {
    const { id, status, body } = JSON.parse(line) as { id: number; status: number; body: string };
    if (status < 300) pending.get(id)?.resolve(body === '' ? undefined : JSON.parse(body));
    else pending.get(id)?.reject(createError(`status code ${status}, ${body.trim()}`));
    pending.delete(id);
  });
  stream.on('error', () => {});
  stream.once('end', () => stream.destroy());
  stream.once('close', () => {
    hasEnded = true;
    for (const { reject } of pending.values()) reject(createError(lastError));
  });
  return {
    async call(method, path, body = null) {
      if (hasEnded) throw createError(lastError);
      const answer = Promise.withResolvers<unknown>();
      pending.set(++lastId, answer);
      stream.write(`${JSON.stringify({ id: lastId, method, path, body })}\n`);
      const limit = AbortSignal.timeout(answersWithinMs);
      return await unlessAborted(answer.promise, limit).catch((error: unknown) => {
        throw limit.aborted ? createError(`no response within ${answersWithinMs / 1_000} s`) : error;
      });
    },
    hasEnded: () => hasEnded,
    async end() {
      stream.destroy();
      await helper.remove({ force: true, v: true });
    },
  };
}

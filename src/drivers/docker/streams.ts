/** The input and output of programs in containers, through the Docker API. */
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import type Docker from 'dockerode';

export interface ProgramStreams {
  /** Closes when the program ends. */
  input: Socket;
  output: PassThrough;
  errors: PassThrough;
}

/** @param container needs `OpenStdin` */
export async function attachTo(container: Docker.Container): Promise<ProgramStreams> {
  // dockerode's `attach` would send its options as the first bytes of the input.
  const request = {
    // docker-modem removes the last character of a query that it has not written itself.
    path: `/containers/${container.id}/attach?stream=1&stdin=1&stdout=1&stderr=1&`,
    method: 'POST',
    isStream: true,
    hijack: true,
    statusCodes: { 200: true },
    // With an empty body, the end of a chunked request cannot become input either.
    file: Buffer.alloc(0),
  };
  const { promise, resolve, reject } = Promise.withResolvers<Socket>();
  container.modem.dial(request, (error: unknown, socket: Socket) =>
    error ? reject(error) : resolve(socket),
  );
  return splitStreams(container, await promise);
}

export async function startIn(container: Docker.Container, Cmd: string[]): Promise<ProgramStreams> {
  const execution = await container.exec({ Cmd, AttachStdin: true, AttachStdout: true, AttachStderr: true });
  return splitStreams(container, (await execution.start({ hijack: true, stdin: true })) as Socket);
}

function splitStreams({ modem }: Docker.Container, input: Socket): ProgramStreams {
  const [output, errors] = [new PassThrough(), new PassThrough()];
  modem.demuxStream(input, output, errors);
  input.setNoDelay();
  input.once('end', () => input.destroy());
  // Callers wait for "close", which follows every error.
  input.on('error', () => {});
  return { input, output, errors };
}

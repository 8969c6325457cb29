import { PassThrough, type Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type Docker from 'dockerode';

export async function executeIn(
  container: Docker.Container,
  command: readonly string[],
  options: Pick<Docker.ExecCreateOptions, 'User' | 'WorkingDir' | 'Env'> = {},
): Promise<{ exitCode: number | null; stdout: string; stderr: string }> {
  const execution = await container.exec({
    ...options,
    Cmd: [...command],
    AttachStdout: true,
    AttachStderr: true,
  });
  const stream: Readable = await execution.start({});
  const outputs = [new PassThrough(), new PassThrough()] as const;
  container.modem.demuxStream(stream, ...outputs);
  const end = () => {
    for (const output of outputs) output.end();
  };
  stream.once('end', end).once('error', end);
  const [stdout, stderr] = await Promise.all(outputs.map(text));
  const { ExitCode: exitCode } = await execution.inspect();
  return { exitCode, stdout: stdout!, stderr: stderr! };
}

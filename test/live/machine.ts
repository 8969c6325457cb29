/** Another machine on this one: namespaces for the network, mounts, processes and the host name. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { launch } from '../../src/base/launch.ts';
import { requireSuccess, runCommand } from '../../src/base/run-command.ts';

export type Machine = Awaited<ReturnType<typeof startMachine>>;

/**
 * The machine ends with all its processes, mounts and networks when this process ends, even after a kill -9.
 * @param folder has the machine's /var/lib and /var/log, and the output of its programs
 */
export async function startMachine(name: string, folder: string, env: NodeJS.ProcessEnv) {
  for (const each of ['lib', 'log']) mkdirSync(join(folder, each), { recursive: true });

  // `cat` ends when its input is closed, and a PID namespace ends with its first process.
  const namespaces = ['--net', '--mount', '--uts', '--pid'];
  const { child: unshare, closed } = launch(
    ['unshare', ...namespaces, '--fork', '--mount-proc', 'tini', '--', 'cat'],
    {
      stdio: ['pipe', 'pipe', 'inherit'],
      group: 'independent',
    },
  );
  const hasEnded = closed.then((ending) =>
    requireSuccess(ending, 'unshare', () => 'this machine does not allow new namespaces'),
  );
  unshare.stdin!.write('started');
  await Promise.race([once(unshare.stdout!, 'data'), hasEnded]);
  const pid = readFileSync(`/proc/${unshare.pid}/task/${unshare.pid}/children`, 'utf8').trim();
  const enter = ['--target', pid, ...namespaces];

  const machine = {
    name,
    /** Of the first process, as this process sees it. */
    pid,
    /** Runs a program to its end. */
    run: (...command: string[]) => runCommand('nsenter', [...enter, ...command], { env }),
    /** Starts a program that runs as long as the machine, with its output in PROGRAM.log. */
    start(program: string, ...args: string[]): void {
      const log = openSync(join(folder, `${program}.log`), 'w');
      spawn('nsenter', [...enter, program, ...args], {
        env,
        stdio: ['ignore', log, log],
        detached: true,
      }).unref();
    },
    /** @returns the path of the new file */
    write(file: string, content: string | object): string {
      writeFileSync(join(folder, file), typeof content === 'string' ? content : JSON.stringify(content));
      return join(folder, file);
    },
    async [Symbol.asyncDispose]() {
      unshare.stdin!.end();
      await hasEnded;
    },
  };

  // These are private copies of Docker's mounts. As long as they exist, Docker cannot remove its containers.
  await machine.run(
    'sh',
    '-c',
    `awk '$2 ~ "^/(run|var/lib/docker)/" {print $2}' /proc/mounts | xargs umount --lazy || true`,
  );
  await machine.run('mount', '--types', 'tmpfs', 'tmpfs', '/run');
  for (const each of ['lib', 'log']) await machine.run('mount', '--bind', join(folder, each), `/var/${each}`);
  await machine.run('mount', '--make-rshared', '/');
  await machine.run('hostname', name);
  return machine;
}

/** Enters only the network, so that `ip` can see the processes of the other machines. */
export const ip = ({ pid }: Machine, command: string) =>
  runCommand('nsenter', ['--target', pid, '--net', 'ip', ...command.split(' ')]);

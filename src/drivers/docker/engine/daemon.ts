import { closeSync, existsSync, openSync, rmSync } from 'node:fs';
import pRetry, { AbortError } from 'p-retry';
import { EnvironmentError } from '../../../base/errors.ts';
import { launch } from '../../../base/launch.ts';
import { readIfExists } from '../../../base/read-files.ts';
import { findProgram, lastLines, runCommand } from '../../../base/run-command.ts';

const logFile = '/var/log/kafka-chaos-dockerd.log';
/** The engine restores its containers first, which can take a while. */
const startTimeoutMs = 60_000;

/** Docker's pid files, with the programs that write them. They remain after a power failure. */
const pidFiles = [
  { path: '/var/run/docker.pid', program: 'dockerd' },
  { path: '/var/run/docker/containerd/containerd.pid', program: 'containerd' },
];

/**
 * Starts the engine and waits until it answers.
 * @param ping rejects while the engine does not answer
 * @throws EnvironmentError with the last lines of the engine's log
 */
export async function startDaemon(ping: () => Promise<unknown>, say: (line: string) => void): Promise<void> {
  if (existsSync('/run/systemd/system')) {
    say('starting the Docker engine');
    await runCommand('systemctl', ['start', 'docker'], { atMostMs: 300_000 });
    return waitForAnswer(ping, { hasExited: () => false, hint: () => 'see journalctl -u docker' });
  }
  const hasExited = () => !isAlive(pidFiles[0]!);
  if (!hasExited()) {
    say('waiting for the Docker engine');
    try {
      return await waitForAnswer(ping, { hasExited, hint: () => 'another process started it' });
    } catch (error) {
      // It was not starting, but stopping.
      if (!hasExited()) throw error;
    }
  }
  say(`starting the Docker engine (log: ${logFile})`);
  // dockerd refuses to start if the number in its pid file belongs to any process.
  for (const file of pidFiles) if (!isAlive(file)) rmSync(file.path, { force: true });
  const child = spawnDaemon();
  await waitForAnswer(ping, {
    hasExited: () => child.exitCode !== null || child.signalCode !== null,
    hint: () => `last lines of ${logFile}: ${lastLines(readIfExists(logFile) ?? '')}`,
  });
}

function spawnDaemon() {
  const dockerd = findProgram('dockerd');
  if (dockerd === undefined) throw new EnvironmentError('dockerd is not installed');
  const log = openSync(logFile, 'w');
  try {
    // dockerd needs iptables, which may be missing on root's PATH.
    const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/sbin` };
    const { child } = launch([dockerd], { cwd: '/', env, group: 'independent', stdio: ['ignore', log, log] });
    child.unref();
    return child;
  } finally {
    closeSync(log);
  }
}

async function waitForAnswer(
  ping: () => Promise<unknown>,
  { hasExited, hint }: { hasExited(): boolean; hint(): string },
): Promise<void> {
  const attempt = async () => {
    if (hasExited()) throw new AbortError('it exited immediately');
    await ping();
  };
  await pRetry(attempt, {
    retries: Number.POSITIVE_INFINITY,
    minTimeout: 100,
    maxTimeout: 500,
    maxRetryTime: startTimeoutMs,
  }).catch((error: Error) => {
    throw new EnvironmentError(`the Docker engine did not start: ${error.message}; ${hint()}`);
  });
}

/** Whether the program that wrote the pid file runs. Another process may have its pid by now. */
function isAlive({ path, program }: { path: string; program: string }): boolean {
  const pid = Number.parseInt(readIfExists(path) ?? '', 10);
  return readIfExists(`/proc/${pid}/comm`)?.trim() === program;
}

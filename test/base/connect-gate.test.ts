/** A command behind the gate runs as it does without one. */
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { canOpenGate, openConnectGate } from '../../src/base/connect-gate/gate.ts';
import { type LaunchCommand, launch } from '../../src/base/launch.ts';
import type { Destination } from '../../src/base/tcp-connections.ts';
import { canCreateNamespaces, startNamespaceServer } from '../namespace-server.ts';

async function run(launchCommand: LaunchCommand, command: string, env = process.env) {
  const { child, exited } = launchCommand(command, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  const [stdout, stderr] = await Promise.all([text(child.stdout!), text(child.stderr!)]);
  return { stdout: stdout.replace(`pid ${child.pid}`, 'own pid'), stderr, ...(await exited) };
}

async function openClosedGate() {
  const asked: Destination[] = [];
  const refuse = async (destination: Destination): Promise<boolean> => {
    asked.push(destination);
    return false;
  };
  return { ...(await openConnectGate(refuse, ({ message }) => expect.fail(message))), asked };
}

describe.runIf(canOpenGate())('behind the gate', () => {
  test('a command keeps its pid, environment, descriptors, signals and exit status', async () => {
    await using gate = await openClosedGate();
    const command = 'echo pid $$; env | sort; ls /proc/$$/fd; grep "^Sig[BI]" /proc/self/status; exit 7';
    const env = { PATH: process.env.PATH, NODE_OPTIONS: '--require ./missing.js', JAVA_HOME: '/opt/a jdk' };
    expect(await run(gate.launch, command, env)).toEqual(await run(launch, command, env));
  });

  test.runIf(canCreateNamespaces())(
    'a TCP connection fails, and a UDP socket is not asked about',
    async () => {
      const { host, port, seen } = await startNamespaceServer();
      await using gate = await openClosedGate();
      const dial = (protocol: string) => run(gate.launch, `bash -c ': > /dev/${protocol}/${host}/${port}'`);
      expect(await dial('udp')).toMatchObject({ status: 0 });
      expect(await dial('tcp')).toMatchObject({ stderr: expect.stringContaining('Permission denied') });
      expect({ asked: gate.asked, seen }).toEqual({ asked: [{ host, port }], seen: [] });
    },
  );
});

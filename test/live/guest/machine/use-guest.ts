/** A guest for the tests of a file, and what its own kernel says about containers. */
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { defaultKafkaVersion } from '../../../../src/model/cluster/mode.ts';
import { type Guest, provideGuest } from './guest.ts';

export type UsedGuest = ReturnType<typeof useGuest>;

export function useGuest() {
  let guest: Guest | undefined;
  beforeAll(async () => {
    guest = await provideGuest();
  });
  // The package builds its helper image in the guest.
  beforeAll(async () => void (await run(`kafka-chaos setup --kafka ${defaultKafkaVersion}`)));
  afterEach(async () => {
    await call('heal');
    expect(await run(`dmesg | sed -n '/apparmor="DENIED"/p'`)).toBe('');
  });
  afterAll(() => guest?.[Symbol.asyncDispose]());

  const call: Guest['call'] = (name, ...args) => guest!.call(name, ...args);
  /** @returns the output of a shell command that has to succeed */
  const run = async (script: string): Promise<string> => {
    const { status, stdout, stderr } = await call('shell', script);
    expect(status, `${script}\n${stderr}${stdout}`).toBe(0);
    return stdout.trim();
  };
  /** @param suffix the end of its name, such as `node-1` */
  const findContainer = async (suffix: string) => {
    const id = await run(`docker ps --quiet --no-trunc --filter 'name=-${suffix}$'`);
    const [{ State, NetworkSettings }] = JSON.parse(await run(`docker inspect ${id}`));
    const cgroup = `/sys/fs/cgroup/system.slice/docker-${id}.scope`;
    const readCgroup = (file: string) => run(`cat ${cgroup}/${file}`);
    return {
      id,
      pid: State.Pid as number,
      cgroup,
      address: NetworkSettings.Networks.bridge?.IPAddress as string,
      readCgroup,
      /** Reads a file with a name and a number in each line. */
      async readCounters(file: string): Promise<Record<string, number>> {
        const lines = (await readCgroup(file)).split('\n').map((line) => line.split(' '));
        return Object.fromEntries(lines.map(([name, value]) => [name, Number(value)]));
      },
    };
  };
  return { call, run, findContainer };
}

/**
 * The installed package on a kernel with cgroup v2 and AppArmor. The guest is emulated, so these tests prove
 * mechanisms, and not times. They compare what kafka-chaos reports with the files of the guest's kernel.
 */
import { describe, expect, test } from 'vitest';
import { dataDirectory } from '../../../src/drivers/docker/configuration.ts';
import { toxiproxyReference } from '../../../src/drivers/docker/images/toxiproxy-image.ts';
import { useGuest } from './machine/use-guest.ts';
import { diskBytes, node, toNode, useNode } from './machine/use-node.ts';

const guest = useGuest();
const { call, run, findContainer } = guest;

const mebibyte = 2 ** 20;

async function readMachineBytes(): Promise<number> {
  return 1024 * Number(/MemTotal: +(\d+)/.exec(await run('cat /proc/meminfo'))![1]);
}

describe('the guest', () => {
  test('has cgroup v2, and neither a network nor Go', async () => {
    console.log(await run('uname -r; docker info --format "Docker {{.ServerVersion}}"'));
    expect(await run('stat --file-system --format %T /sys/fs/cgroup')).toBe('cgroup2fs');
    expect(await run('docker info --format "{{.CgroupVersion}} {{.CgroupDriver}}"')).toBe('2 systemd');
    expect(await run('ls /sys/class/net')).toBe('docker0\nlo');
    expect(await run('command -v go || echo missing')).toBe('missing');
  });

  test("AppArmor's default profile forbids the mount that slow-disk needs", async () => {
    const mount = (options: string) =>
      call(
        'shell',
        `docker run --rm --cap-add SYS_ADMIN --device /dev/fuse --tmpfs /data --entrypoint /slow-disk ${options} ${toxiproxyReference} run /data /rules 0 /slow-disk write /data`,
      );
    expect((await mount('')).stderr).toMatch(/permission denied|not permitted/);
    expect((await mount('--security-opt apparmor=unconfined')).stdout).toContain('flushMs');
  });

  test('without nft_numgen, only the random loss of packets is refused', async () => {
    const rule = '/etc/modprobe.d/without-numgen.conf';
    await run('modprobe --remove nft_numgen; mkdir --parents /etc/modprobe.d');
    await run(`echo 'install nft_numgen /bin/false' > ${rule}`);
    const { status, stderr } = await call('shell', 'kafka-chaos run lossy-leader --mode kraft');
    await run(`rm ${rule}`);
    // If a complete loss failed too, the reason would be nftables itself.
    expect({ status, stderr }).toEqual({ status: 64, stderr: expect.stringContaining('nft_numgen') });
  });

  // No fault has run yet, so the kernel has to load its modules on demand.
  test('doctor finds nothing to fix, and nothing to skip', async () => {
    const output = await run('kafka-chaos doctor');
    expect(output).not.toContain('relay');
    expect(
      output.split('\n').filter((line) => !line.startsWith('ok ')),
      output,
    ).toEqual([]);
    // Its trial also mounts a slow disk, with the permissions that a node gets.
    expect(output).toMatch(/^ok +faults /m);
  });
});

describe('one node', () => {
  const { expectToServe, countLostConnections } = useNode(guest);

  test('serves, and AppArmor confines all its containers', async () => {
    await expectToServe();
    for (const name of [node, `${node}-host`, 'toxiproxy']) {
      const { pid } = await findContainer(name);
      expect(await run(`cat /proc/${pid}/attr/current`), name).toBe('docker-default (enforce)');
    }
  });

  test('pause freezes its cgroup', async () => {
    const { readCounters } = await findContainer(node);
    await call('inject', 'pause', { node });
    expect(await readCounters('cgroup.events')).toMatchObject({ frozen: 1 });
    await call('heal');
    expect(await readCounters('cgroup.events')).toMatchObject({ frozen: 0 });
    await expectToServe();
  });

  test('the readings of its CPU time and memory are those of its cgroup', async () => {
    const { id, cgroup, readCgroup, readCounters } = await findContainer(node);
    // The page cache must not count, so a shell joins the cgroup and fills some.
    await run(`echo $$ > ${cgroup}/cgroup.procs; head --bytes 32M /dev/zero > /root/cached`);
    // A frozen node keeps its numbers.
    await call('inject', 'pause', { node });
    const { usage_usec: cpuMicroseconds } = await readCounters('cpu.stat');
    expect(await call('readCpuMs', id)).toBeCloseTo(cpuMicroseconds! / 1_000, -1);

    const { usedBytes, limitBytes } = await call('readMemory', id);
    const { anon, shmem, kernel, file } = await readCounters('memory.stat');
    expect(file! - shmem!).toBeGreaterThanOrEqual(32 * mebibyte);
    expect(Math.abs(usedBytes - (anon! + shmem! + kernel!))).toBeLessThan(2 * mebibyte);
    expect(await readCgroup('memory.max')).toBe('max');
    expect(limitBytes).toBe(await readMachineBytes());
  });

  test("the reading of the machine's processors agrees with the root cgroup", async () => {
    const readTimes = async () => {
      const output = await run('cat /proc/uptime /sys/fs/cgroup/cpu.stat');
      return {
        upSeconds: Number.parseFloat(output),
        busySeconds: Number(/usage_usec (\d+)/.exec(output)![1]) / 1e6,
      };
    };
    await call('inject', 'pause', { node });
    const before = await readTimes();
    await call('readProcessors');
    await run(`timeout 2 sh -c 'while :; do :; done'; sleep 4`);
    const { idle } = (await call('readProcessors'))!;
    const after = await readTimes();
    const processors = Number(await run('nproc'));
    const busy = (after.busySeconds - before.busySeconds) / (after.upSeconds - before.upSeconds) / processors;
    expect(busy).toBeGreaterThan(0.1);
    expect(1 - idle).toBeCloseTo(busy, 1);
  });

  test('cpu-starve sets cpu.max, and healing removes the limit', async () => {
    const { readCgroup, readCounters } = await findContainer(node);
    const evidence = await call('inject', 'cpu-starve', { node }, { cpus: 0.05 });
    expect(await readCgroup('cpu.max')).toBe('5000 100000');
    const throttled = evidence[`${node} periods held back`];
    expect(throttled).toBeGreaterThan(0);
    expect(throttled).toBeLessThanOrEqual((await readCounters('cpu.stat')).nr_throttled!);
    await call('heal');
    // On a reload, systemd writes the limits that it remembers.
    await run('systemctl daemon-reload');
    expect(await readCgroup('cpu.max')).toBe('max 100000');
    await expectToServe();
  });

  test('nftables loses all packets', async () => {
    await call('inject', 'packet-loss', toNode, { percent: 100 });
    expect(await countLostConnections(10)).toBe(10);
    await call('heal');
    expect(await countLostConnections(10)).toBe(0);
    await expectToServe();
  });

  test('nftables loses a part of the packets', async () => {
    await call('inject', 'packet-loss', toNode, { percent: 30, direction: 'requests' });
    const lost = await countLostConnections(100);
    // More than four standard deviations on each side.
    expect(lost).toBeGreaterThan(10);
    expect(lost).toBeLessThan(50);
    await call('heal');
    expect(await countLostConnections(20)).toBe(0);
  });

  test('a queue of the kernel delays its DNS lookups', async () => {
    const evidence = await call('inject', 'dns', { node }, { lookups: 'slow', delayMs: 1_000 });
    expect(evidence[`${node} lookup ms`]).toBeGreaterThanOrEqual(1_000);
  });

  test('disk-full leaves no space, and healing frees it', async () => {
    const disk = `/proc/${(await findContainer(`${node}-host`)).pid}/root${dataDirectory}`;
    const write = () => call('shell', `head --bytes 1M /dev/zero > ${disk}/test; rm ${disk}/test`);
    expect(await call('inject', 'disk-full', { node })).toMatchObject({ [`${node} sizeBytes`]: diskBytes });
    expect((await write()).stderr).toContain('No space');
    await call('heal');
    expect((await write()).stderr).toBe('');
    await expectToServe();
  });

  test('out-of-memory makes the kernel kill it at memory.max, and healing removes the limit', async () => {
    const { id, pid } = await findContainer(node);
    const evidence = await call('inject', 'out-of-memory', { node });
    expect(evidence).toMatchObject({ [`${node} oomKilled`]: true, [`${node} exitCode`]: 137 });
    const limitBytes = Number(evidence[`${node} limitBytes`]);
    // The cgroup has ended with its process, so only the kernel's log still has the limit.
    const log = await run('dmesg');
    expect(log).toContain(`oom_memcg=/system.slice/docker-${id}.scope`);
    expect(log).toContain(`Killed process ${pid} (java)`);
    expect(log).toMatch(new RegExp(`memory: usage \\d+kB, limit ${limitBytes / 1024}kB`));
    await call('heal');
    const { readCgroup } = await findContainer(node);
    expect(Number(await readCgroup('memory.max'))).toBe(await readMachineBytes());
    await expectToServe();
  });
});

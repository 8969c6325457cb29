/** The installed package on a real kernel that has nftables, but neither nft_numgen nor FUSE. */
import { describe, expect, test } from 'vitest';
import { useGuest } from './machine/use-guest.ts';
import { toNode, useNode } from './machine/use-node.ts';

const guest = useGuest('reduced');
const { call, run } = guest;

const withoutNumgen = "the engine's kernel lacks the module nft_numgen, which drops packets at random";
const withoutFuse = 'the engine has no /dev/fuse, which slow and failing disks need';

/** @returns all output, on one line */
async function runKafkaChaos(line: string): Promise<string> {
  return (await run(`kafka-chaos ${line} 2>&1`)).replaceAll(/\s+/g, ' ');
}

test('the kernel has neither of them', async () => {
  expect((await call('shell', 'modprobe nft_numgen')).stderr).toContain("could not insert 'nft_numgen'");
  expect(await run('cat /proc/filesystems /proc/misc')).not.toContain('fuse');
});

test('doctor names the experiments that are skipped, and why', async () => {
  const output = await runKafkaChaos('doctor');
  expect(output).toMatch(new RegExp(`lossy-leader[\\w, -]* cannot run, because ${withoutNumgen}`));
  expect(output).toMatch(new RegExp(`slow-disk-leader[\\w, -]* cannot run, because ${withoutFuse}`));
  expect(output.match(/cannot run/g)).toHaveLength(2);
});

test('a suite skips a partial loss and a slow disk', async () => {
  const project = '{ mode: kraft, suites: { short: [kill-leader, lossy-leader, slow-disk-leader] } }';
  await run(`echo '${project}' > short.yaml`);
  const plan = await runKafkaChaos('run --config short.yaml --suite short --dry-run');
  expect(plan).toContain(`skipped lossy-leader, because ${withoutNumgen}`);
  expect(plan).toContain(`skipped slow-disk-leader, because ${withoutFuse}`);
});

test('a cluster with slow disks is refused', async () => {
  await expect(call('startCluster', { mode: 'kraft', slowDisks: true })).rejects.toThrow(withoutFuse);
});

describe('one node', () => {
  const { expectToServe, countLostConnections } = useNode(guest);

  test('a loss of 100 % works', async () => {
    await call('inject', 'packet-loss', toNode, { percent: 100 });
    expect(await countLostConnections(10)).toBe(10);
    await call('heal');
    expect(await countLostConnections(10)).toBe(0);
    await expectToServe();
  });

  test('a partial loss is refused', async () => {
    await expect(call('inject', 'packet-loss', toNode, { percent: 30 })).rejects.toThrow(withoutNumgen);
    expect(await countLostConnections(20)).toBe(0);
  });
});

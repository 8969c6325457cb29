/** A team's own change, with Kafka's real parser. Only the last test boots a cluster. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readUpgradeRequest } from '../../../src/jobs/upgrade/model/upgrade-file.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { createFolder } from '../../jobs/init/folder.ts';
import {
  printOrdersAndOffsets,
  printProperties,
  withoutVoters,
  withStaticQuorum,
  withZooKeeper,
} from '../../jobs/upgrade/change/changed-files.ts';
import { execute, resultsFolder } from '../program.ts';

/** @param files by the name of their option */
async function upgrade(line: string, files: Record<string, string>) {
  const [folder, out] = [createFolder(files), resultsFolder()];
  const options = Object.keys(files).flatMap((name) => [`--${name}`, join(folder, name)]);
  const { status, stdout, stderr } = await execute(['upgrade', ...line.split(' '), ...options, '--out', out]);
  return { status, printed: stderr + stdout, out };
}

async function listBlocking(line: string, files: Record<string, string>) {
  const { status, printed, out } = await upgrade(line, files);
  expect(status, printed).toBe(1);
  expect(globSync('**/nodes', { cwd: out })).toEqual([]);
  const { findings } = readUpgradeRequest(out)!.configuration!.preflight!;
  return findings.filter(({ severity }) => severity === 'blocking');
}

const about = (name: string) => ({ problem: expect.stringContaining(name) });
const protocol = 'inter.broker.protocol.version';
const lenient = { ...withZooKeeper, 'min.insync.replicas': '1' };
const sameVersion = '--from 3.9.2 --to 3.9.2';

test('a higher minimum would stop the consumer groups at each restart', async () => {
  const files = { 'broker-config': printProperties(lenient), topics: printOrdersAndOffsets([1, 2]) };
  expect(await listBlocking(`${sameVersion} --set-after broker:min.insync.replicas=2`, files)).toMatchObject([
    { ...about('__consumer_offsets'), effect: 'added' },
  ]);
});

test("a static quorum loses its voters, which Kafka's parser accepts", async () => {
  const files = {
    'broker-config': printProperties(withStaticQuorum),
    'to-config': printProperties(withoutVoters),
  };
  expect(await listBlocking('--from 3.9.2 --to 4.4.0', files)).toMatchObject([
    { acceptableAs: ['controller.quorum.voters'] },
  ]);
});

test('the parser gets the id and the voters as they are written', async () => {
  const files = {
    'broker-config': printProperties(withStaticQuorum),
    'to-config': printProperties({ ...withStaticQuorum, 'node.id': '4' }),
  };
  expect(await listBlocking('--from 3.9.2 --to 4.4.0', files)).toMatchObject([
    { acceptableAs: ['node.id'] },
    about('controller.quorum.voters'),
  ]);
});

// Only the parser knows that there was no release 2.9.
test.each(['3.9', '2.9'])('Kafka 3.6.2 does not know the protocol %s', async (version) => {
  const files = { 'broker-config': printProperties({ ...withZooKeeper, [protocol]: version }) };
  expect(await listBlocking('--from 3.6.2 --to 3.9.2', files)).toMatchObject([about(protocol)]);
});

test('a sound change restarts the brokers with the new file and the old protocol', async () => {
  const { status, printed, out } = await upgrade(sameVersion, {
    'broker-config': printProperties({ ...lenient, 'num.io.threads': '4' }),
    'to-config': printProperties(withZooKeeper),
    topics: printOrdersAndOffsets([1, 2, 3], { 'min.insync.replicas': '1' }),
  });
  expect(status, printed).toBe(0);
  const { actions, settingsInEffect } = readResults(out).results.at(-1)!.run!;
  const steps = actions.filter(({ what }) => ['roll', 'raise-protocol'].includes(what));
  // A busy machine can repeat a restart.
  expect(new Set(steps.map(({ node }) => node))).toEqual(new Set(['broker-1', 'broker-2', 'broker-3']));
  expect(settingsInEffect).toMatchObject({
    before: { 'min.insync.replicas': '1', 'num.io.threads': '4' },
    after: { 'min.insync.replicas': '2', 'num.io.threads': '8' },
  });
});

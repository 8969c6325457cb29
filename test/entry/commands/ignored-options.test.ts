/** No part of a command line is dropped without a word. */

import { beforeEach, expect, test } from 'vitest';
import { createProgram } from '../../../src/entry/commands/program.ts';
import { commands } from '../../../src/entry/extensions.ts';
import { listOptions, nameOnCommandLine } from '../../../src/session/options/option.ts';
import type { Commands } from '../../../src/session/project/option-keys.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { execute } from './execute.ts';

beforeEach(() => enterProject({}));

/** Executes no command. */
const parse = (words: readonly string[]): Promise<unknown> =>
  createProgram(async () => {}).parseAsync(words, { from: 'user' });

test.each(Object.keys(commands))('%s takes each file and folder only once', async (name) => {
  const { options = {}, arguments: args = {} } = (commands as Commands)[name] as Commands[string] & {
    arguments?: object;
  };
  const required = Object.keys(args).filter((each) => each.startsWith('<'));
  await expect(parse([name, ...required])).resolves.toBeDefined();
  for (const [key, { takes, isList }] of listOptions(options)) {
    if (isList || (takes !== '<file>' && takes !== '<dir>')) continue;
    const flag = nameOnCommandLine(key);
    await expect(parse([name, ...required, flag, 'a', flag, 'b'])).rejects.toThrow(`${flag} is given twice`);
  }
});

test.each([
  ['run --max-outage 5s --max-outage=9s', '--max-outage is given twice; it takes only one value'],
  ['run --client java --client kafkajs', 'use it once, with all values separated by commas'],
  ['run --config a.yaml --config b.yaml', '--config is given twice'],
  ['run --config a.yaml --no-config', '--config and --no-config contradict each other'],
  ['run --set topic:flush.ms=1 --set topic:flush.ms=2', '--set topic:flush.ms is given twice'],
  ['inject latency --with latencyMs=1 --with latencyMs=2', '--with latencyMs is given twice'],
])('%s is refused', async (line, message) => {
  await expect(parse(line.split(' '))).rejects.toThrow(message);
});

test.each([
  'run --mode zk --mode zk --dry-run --dry-run',
  'run --set topic:flush.ms=1 --set broker:flush.ms=2',
  'run --alerts a.yml --alerts b.yml',
])('%s loses nothing', async (line) => {
  await expect(parse(line.split(' '))).resolves.toBeDefined();
});

const recommend = 'recommend --max-outage 1m --mode zk --set';

test.each([
  ['run region-lost --dry-run --set mirror:task.max=2', 'did you mean tasks.max?'],
  ['run region-lost --dry-run --set mirror:primary->standby.speed=2', 'MirrorMaker has no setting'],
  ['explore --dry-run --set mirror:tasks.max=2', '"explore" starts no MirrorMaker'],
  [`${recommend} broker:zookeeper.sesion.timeout.ms=6000`, 'did you mean zookeeper.session.timeout.ms?'],
  [`${recommend} producer:request.timout.ms=5000`, 'did you mean request.timeout.ms?'],
  [`${recommend} zookeeper:tikTime=500`, 'ZooKeeper has no such setting'],
])('%s has a key without an effect', async (line, message) => {
  const { status, stderr } = await execute(line.split(' '));
  expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
});

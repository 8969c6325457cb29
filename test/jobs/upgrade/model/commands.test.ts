/** Docs, reports and alerts give only commands that a live test runs. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { commands, fillIn } from '../../../../src/jobs/upgrade/model/commands.ts';

const root = join(import.meta.dirname, '../../..');
const texts = Object.values(commands).map(({ text }) => text);
/** In prose, a command may leave out its address. */
const known = [
  ...texts,
  ...texts.map((text) => text.replace(/ (--bootstrap-server )?HOST:\d+/, '')),
].toSorted((a, b) => b.length - a.length);
const files = globSync(['README.md', 'docs/**/*.{md,yml,yaml}', 'src/**/*.ts'], { cwd: root }).filter(
  // The list itself, the tools that only a rehearsal runs, and the health check of an example's own broker.
  // The runbook has a live test of its own.
  (file) =>
    !/(upgrade-commands|procedures\/tools|record-settings)\.ts$|\/compose\.yaml$|\/runbook\//.test(file),
);

/** Of the tools. Another word after a command is prose. */
const subcommand =
  /^ (describe|upgrade|downgrade|format|info|cluster-id|unregister|add-controller|remove-controller|get|set|create|delete|…)/;

/** The commands of a text that are not in the list. */
function findUnknown(text: string): string[] {
  const joined = text.replaceAll(/\\\n\s*/g, '');
  return Array.from(joined.matchAll(/\b(kafka|zookeeper)-[a-z-]+\.sh/g)).flatMap(({ 0: tool, index }) => {
    const line = joined.slice(index).split('\n')[0]!;
    const rest = line.slice((known.find((each) => line.startsWith(each)) ?? tool).length);
    return /^( -|\S*[\w/-])/.test(rest) || subcommand.test(rest) ? [line] : [];
  });
}

test('docs, reports and alerts have only commands of the list', () => {
  const unknown = files.flatMap((file) =>
    findUnknown(readFileSync(join(root, file), 'utf8')).map((line) => `${file}: ${line}`),
  );
  expect(unknown).toEqual([]);
});

test('finds a command that no live test runs', () => {
  expect(findUnknown('Type `kafka-topics.sh --bootstrap-server HOST:9092 --delete`.')).toHaveLength(1);
  expect(findUnknown('`kafka-topics.sh --describe --under-replicated-partitions` lists them')).toEqual([]);
});

describe('a command', () => {
  test('gets its values in one pass', () => {
    const values = { ID: '101', DIRECTORY: 'xIDx', 'HOST:9092': 'b1:9092' };
    expect(fillIn(commands.removeVoter, values)).toBe(
      'kafka-metadata-quorum.sh --bootstrap-server b1:9092 remove-controller --controller-id 101 --controller-directory-id xIDx',
    );
  });
});

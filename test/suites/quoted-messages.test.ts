import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listQuotedMessages } from './quoted-messages.ts';
import { root } from './suites.ts';

const readAll = (pattern: string) =>
  new Map(globSync(pattern, { cwd: root }).map((path) => [path, readFileSync(join(root, path), 'utf8')]));

test('no live test quotes a message: they assert on ids and fields, or import the message', () => {
  expect(listQuotedMessages(readAll('test/live/**/*.ts'), readAll('src/**/*.ts'))).toEqual([]);
});

test('a quote in a comparison or a pattern is found, but not in a title', () => {
  const code = `test('the broker is gone', () => {
    expect(stderr).toContain('because the broker is gone');
    says(/^broker is gone/);
    says(/Kafka Server started/);
  });`;
  const source = "say('the broker is gone'); /Kafka Server started/.test(log);";
  expect(listQuotedMessages(new Map([['a.ts', code]]), new Map([['b.ts', source]]))).toEqual([
    'a.ts:2: the broker is',
    'a.ts:3: broker is gone',
  ]);
});

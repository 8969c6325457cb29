import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findLocalJava } from '../../../src/drivers/attached/local-java.ts';

function withJars(...jars: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-jars-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const jar of jars) writeFileSync(join(folder, jar), '');
  return findLocalJava(folder)!;
}

test('there are no local Java clients without a folder of jars', () => {
  expect(findLocalJava('')).toBeUndefined();
});

test('any patch version of the release may run, and is named', () => {
  const lines: string[] = [];
  withJars('kafka-clients-3.9.1.jar', 'kafka-clients-3.9.1-test.jar').requireVersion('3.9', (line) =>
    lines.push(line),
  );
  expect(lines).toEqual(['the Java clients are those of Kafka 3.9.1']);
});

test('another release never runs in place of the one that the results would name', () => {
  expect(() => withJars('kafka-clients-4.4.0.jar').requireVersion('3.9.2', () => {})).toThrow(
    /Kafka 3\.9 is needed, but .* has the jars of Kafka 4\.4\.0/,
  );
});

test.each([[[]], [['kafka-clients-3.9.1.jar', 'kafka-clients-4.4.0.jar']]])(
  'a folder with %j is refused',
  (jars) => {
    expect(() => withJars(...jars).requireVersion('3.9', () => {})).toThrow('exactly one kafka-clients jar');
  },
);

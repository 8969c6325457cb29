/** Gives many configurations to the classes of one Kafka release, in one JVM. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { runCommand } from '../../../../src/base/run-command.ts';
import { ensurePrograms } from '../../../../src/drivers/docker/engine/install.ts';
import { fetchKafka, fetchStreams } from '../kafka-process.ts';

export interface Configuration {
  /** A node is a broker or a controller. */
  kind: 'node' | 'producer' | 'consumer' | 'streams';
  settings: Readonly<Record<string, string>>;
}

export interface Answer {
  refusal?: string;
  /** The numbers and flags (0 or 1) that Kafka knows, with the values that take effect. */
  values: Readonly<Record<string, number>>;
}

const formatQuestion = ({ kind, settings }: Configuration): string =>
  [
    kind,
    ...Object.entries(settings)
      .map((pair) => pair.join('='))
      .sort(),
  ].join(' ');

/** @returns a function that looks up the answer for any of these configurations */
export async function askKafka(
  version: string,
  configurations: readonly Configuration[],
): Promise<(configuration: Configuration) => Answer> {
  await ensurePrograms([{ program: 'javac', package: 'default-jdk-headless' }], 'to ask Kafka', console.log);
  const classPath = [await fetchKafka(version), await fetchStreams(version)].join(delimiter);
  const questions = [...new Set(configurations.map(formatQuestion))];
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-advice-'));
  writeFileSync(join(folder.path, 'questions.txt'), questions.join('\n'));
  const program = join(import.meta.dirname, 'Configure.java');
  await runCommand('java', [
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-cp',
    classPath,
    program,
    folder.path,
  ]);
  const lines = readFileSync(join(folder.path, 'answers.txt'), 'utf8').split('\n');
  const answers = new Map(questions.map((question, index) => [question, parseAnswer(lines[index]!)]));
  return (configuration) => answers.get(formatQuestion(configuration))!;
}

function parseAnswer(line: string): Answer {
  const [verdict, ...words] = line.split(' ');
  if (verdict !== 'accepted') return { refusal: words.join(' '), values: {} };
  const pairs = words.map((word) => word.split('='));
  return { values: Object.fromEntries(pairs.map(([name, value]) => [name, Number(value)])) };
}

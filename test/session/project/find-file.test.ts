import { readdirSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { findProjectFile } from '../../../src/session/project/find-file.ts';

vi.mock('node:fs', async (original) => ({ ...(await original<object>()), readdirSync: vi.fn() }));

function findAmong(names: string[], config?: false): string | undefined {
  vi.mocked(readdirSync).mockReturnValue(names as never);
  return findProjectFile(config);
}

test.each([
  'kafka-chaos.yaml.txt',
  'kafka-chaos.yml.yaml',
  'Kafka_Chaos.YAML',
  '.kafka-chaos.yml',
  'kafkachaos.yaml ',
])('a project file with the name %j is not ignored', (name) => {
  expect(() => findAmong([name])).toThrow(`"${name}"`);
  expect(findAmong([name], false)).toBeUndefined();
});

test('backups, examples and saved output are no project files', () => {
  const names = ['kafka-chaos.yaml.bak', 'kafka-chaos.example.yaml', 'kafka-chaos.txt', 'kafka-chaos'];
  expect(findAmong(names)).toBeUndefined();
});

import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../src/base/errors.ts';
import { runProgram } from '../../../src/entry/commands/program.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';

const engine = `unix://${join(tmpdir(), `kafka-chaos-no-engine-${process.pid}`)}`;
vi.stubEnv('DOCKER_HOST', engine);

// Only this process has the mock, so only a worker notices that the engine is missing.
vi.mock('../../../src/drivers/docker/environment.ts', () => ({
  prepareEnvironment: async () => ({
    kafkaVersion: '3.9.2',
    readSettings() {},
    readMachineSize: async () => ({ processors: 2, memoryBytes: 8e9 }),
    findOtherClusters: async () => [],
    provide: () => Promise.reject(new EnvironmentError('ran in the process of the command')),
  }),
}));

test.each([
  ['run none --mode kraft', 'ran in the process of the command'],
  ['run none --mode kraft --parallel 2', engine],
  ['sweep none --set broker:num.io.threads=4,8 --repeat 1 --parallel 2', engine],
])('only parallel runs get workers: %s', async (command, reason) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-parallel-'));
  using _stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  using _stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const args = [...command.split(' '), '--no-retry', '--out', folder.path];
  expect(await runProgram(args, terminalOf(vi.fn()))).toBe(2);
  expect(readResults(folder.path).results[0]!.reason).toContain(reason);
});

import { expect } from 'vitest';
import { defaultKafkaVersion, kafkaReleases, type Mode } from '../../../src/model/cluster/mode.ts';
import { execute, resultsFolder } from '../program.ts';

/** The last patch of each minor release. `npm test` runs the default version, in both modes. */
export const listReleases = (major: number): string[] =>
  kafkaReleases.filter((version) => version.startsWith(`${major}.`) && version !== defaultKafkaVersion);

export async function expectKillLeaderToPass(version: string, mode: Mode): Promise<void> {
  const options = ['--mode', mode, '--kafka', version, '--out', resultsFolder()];
  const { status, stdout, stderr } = await execute(['run', 'kill-leader', ...options]);
  expect(status, stdout + stderr).toBe(0);
}

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { exitStatus } from '../../../src/base/errors.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { root } from '../../suites/suites.ts';
import { start } from '../program.ts';
import { type Project, writeProject } from './project.ts';

export const getProjectFolder = (name: string): string => join(root, 'results/live-tests/libraries', name);

/** Keeps the project, its results and the printed text in results/live-tests/libraries/NAME. */
export async function runProject(name: string, project: Project): Promise<Results> {
  const folder = getProjectFolder(name);
  rmSync(folder, { recursive: true, force: true });
  const [config, out] = [await writeProject(folder, project), join(folder, 'results')];
  // Each repetition with a fresh service would boot another cluster.
  const running = start(['run', ...project.experiments, '--no-retry', '--config', config, '--out', out]);
  onTestFinished(() => void running.process.kill());
  const { status, stdout, stderr } = await running.ended;
  writeFileSync(join(folder, 'printed.txt'), stderr + stdout);
  console.log(stdout);
  expect([exitStatus.passed, exitStatus.failed], stderr).toContain(status);
  return readResults(out);
}

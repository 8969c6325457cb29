import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { exitStatus } from '../../../src/base/errors.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { start } from '../program.ts';
import { getProjectFolder, type Project, prepareRun } from './project.ts';

/** Keeps the project, its results and the printed text in results/live-tests/libraries/NAME. */
export async function runProject(name: string, project: Project): Promise<Results> {
  const folder = getProjectFolder(name);
  const { args, out } = await prepareRun(folder, project);
  const running = start(args);
  onTestFinished(() => void running.process.kill());
  const { status, stdout, stderr } = await running.ended;
  writeFileSync(join(folder, 'printed.txt'), stderr + stdout);
  console.log(stdout);
  expect([exitStatus.passed, exitStatus.failed], stderr).toContain(status);
  return readResults(out);
}

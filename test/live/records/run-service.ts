import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { stringify } from 'yaml';
import type { MeasuredService } from '../../../src/features/service/measure/schema.ts';
import { getRunSchema } from '../../../src/judge/formats/run-json.ts';
import { execute, resultsFolder } from '../program.ts';
import { servicesFolder } from './install.ts';

/** Runs an experiment with these keys in the project file, and expects it to pass. */
export async function runService(
  experiment: string,
  keys: Record<string, unknown>,
  env: Record<string, string> = {},
): Promise<MeasuredService> {
  const [config, out] = [join(servicesFolder, 'kafka-chaos.yaml'), resultsFolder()];
  writeFileSync(config, stringify({ mode: 'kraft-combined', 'input-rate': 20, ...keys }));
  const { status, stdout, stderr } = await execute(
    ['run', experiment, '--config', config, '--out', out],
    env,
  );
  console.log(stdout);
  expect(status, stderr).toBe(0);
  const runs = globSync(join(out, '**/run.json')).map((path) =>
    getRunSchema().parse(JSON.parse(readFileSync(path, 'utf8'))),
  );
  return runs.find(({ outcome }) => outcome === 'passed')!.service!;
}

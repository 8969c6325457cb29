import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-import-'));
afterAll(() => rmSync(folder, { recursive: true }));

const experiment = `import { defineExperiment, intact } from 'kafka-chaos';
import { durationMs } from './helper.ts';
export default defineExperiment({
  name: 'mine',
  shows: 'Nothing happens.',
  method: [{ do: 'wait', durationMs }],
  expectations: [...intact],
});
`;

const quoteSource = (name: string) =>
  JSON.stringify(join(import.meta.dirname, '../../../src/runner/experiment', name));

/** Vitest would import the files in its own way. */
const runInNode = (program: string) =>
  execFileSync(process.execPath, ['--input-type=module', '--eval', program], { encoding: 'utf8' });

test('a file can import kafka-chaos in a folder that does not have it', () => {
  // As `npm init` writes it.
  writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }');
  writeFileSync(join(folder, 'helper.ts'), 'export const durationMs = 5_000;\n');
  const files = ['mine.ts', 'mine.mts'].map((name) => join(folder, name));
  for (const file of files) writeFileSync(file, experiment);
  const printed = runInNode(`
    import { importFile } from ${quoteSource('import-file.ts')};
    for (const file of ${JSON.stringify(files)}) console.log((await importFile(file)).default.method[0].durationMs);
  `);
  expect(printed).toBe('5000\n5000\n');
});

test('says that a file with data is no experiment', () => {
  const names = ['mine.yaml', 'mine.json'];
  const files = names.map((name) => join(folder, name));
  for (const file of files) writeFileSync(file, '{}');
  const printed = runInNode(`
    import { loadExperiment } from ${quoteSource('load.ts')};
    for (const file of ${JSON.stringify(files)}) await loadExperiment(file).catch((error) => console.log(String(error)));
  `);
  const hint = 'write `export default defineExperiment({…})`';
  expect(printed).toBe(
    names.map((name) => `UsageError: ${name} is not a .ts or .js file; ${hint}\n`).join(''),
  );
});

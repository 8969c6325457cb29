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

test('a file can import kafka-chaos in a folder that does not have it', () => {
  // As `npm init` writes it.
  writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }');
  writeFileSync(join(folder, 'helper.ts'), 'export const durationMs = 5_000;\n');
  const files = ['mine.ts', 'mine.mts'].map((name) => join(folder, name));
  for (const file of files) writeFileSync(file, experiment);
  // Vitest would import the files in its own way.
  const program = `
    import { importFile } from ${JSON.stringify(join(import.meta.dirname, '../../../src/runner/experiment/import-file.ts'))};
    for (const file of ${JSON.stringify(files)}) console.log((await importFile(file)).default.method[0].durationMs);
  `;
  const run = ['--input-type=module', '--eval', program];
  expect(execFileSync(process.execPath, run, { encoding: 'utf8' })).toBe('5000\n5000\n');
});

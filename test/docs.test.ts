/** The links, outputs and examples of the documentation work. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { loadExperiment } from '../src/runner/experiment/load.ts';
import { checkExperiment } from '../src/runner/experiment/validate-mode.ts';
import { pages, read, root } from './docs/pages.ts';
import './with-extensions.ts';

/** The anchors that GitHub gives to the headings of a page. */
const anchorsOf = (page: string) =>
  Array.from(read(page).matchAll(/^#+ (.*)$/gm), ([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

test.each(pages)('the links of %s resolve', (page) => {
  const links = Array.from(read(page).matchAll(/\]\(([^)\s]+)\)/g), ([, link]) => link!);
  const broken = links
    .filter((link) => !/^https?:/.test(link))
    .filter((link) => {
      const [path, anchor] = link.split('#') as [string, string?];
      const target = path === '' ? page : join(dirname(page), path);
      if (!existsSync(join(root, target))) return true;
      return anchor !== undefined && !anchorsOf(target).includes(anchor);
    });
  expect(broken).toEqual([]);
});

test('the index links to every guide and reference page', () => {
  const index = read('docs/README.md');
  const listed = pages.filter((page) => /^docs\/(guides|reference)\//.test(page));
  expect(listed.filter((page) => !index.includes(`(${relative('docs', page)})`))).toEqual([]);
});

test('the code in the README needs no horizontal scrolling', () => {
  const code = Array.from(read('README.md').matchAll(/^```\w*\n(.*?)^```$/gms), ([, text]) => text!);
  expect(code.flatMap((text) => text.split('\n')).filter((line) => line.length > 98)).toEqual([]);
});

test.each(pages.filter((page) => page.startsWith('docs')))('%s writes commands as "kafka-chaos"', (page) => {
  expect(read(page)).not.toMatch(/npm run chaos -- \w/);
});

test.each(pages)('the output of commands in %s is up to date', (page) => {
  const current = read('test/entry/commands/terminal.txt').replaceAll('npm run chaos --', 'kafka-chaos');
  for (const [, shown] of read(page).matchAll(/^```\n(\$ kafka-chaos .*?)\n```$/gms)) {
    expect(current).toContain(`${shown}\n[exit status`);
  }
});

test('the experiments in the documentation are valid', async () => {
  const index = pathToFileURL(join(root, 'src/index.ts')).href;
  const examples = pages.flatMap((page) =>
    Array.from(read(page).matchAll(/\n```ts\n(.*?)```/gs), ([, code]) => code!).filter((code) =>
      code.includes('defineExperiment('),
    ),
  );
  expect(examples.length).toBeGreaterThan(1);
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-docs-'));
  try {
    for (const [i, code] of examples.entries()) {
      const file = join(folder, `example-${i}.ts`);
      writeFileSync(file, code.replace(/'[./]+\/src\/index\.ts'|'kafka-chaos'/, `'${index}'`));
      expect(checkExperiment(await loadExperiment(file), file)).toHaveProperty('name');
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});

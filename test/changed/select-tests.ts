/** Finds the unit tests that are close to a change. */
import { dirname, join } from 'node:path';

/** Through more source files than this, nearly every test imports every file. */
const maxDistance = 1;

/** Tests that read files instead of importing them. */
const readers: [changed: RegExp, tests: RegExp][] = [
  [/\.ts$/, /^test\/comments/],
  [/^docs\/|\.md$/, /^test\/(docs|reference|findings)/],
  [/^experiments\//, /^test\/(reference|runner\/experiment)\//],
  [/^(src|test\/live)\/.*\.ts$/, /^test\/suites\/quoted-messages/],
  [/^test\/decisions\//, /^test\/decisions\//],
  [/^\.(ci|github)\/|^package|^src\/start/, /^test\/(workflows|start)/],
];

export const isUnitTest = (path: string): boolean => /^test\/(?!live\/|browser\/).*\.test\.ts$/.test(path);

/** @param sources the text of each TypeScript file, by its path from the root */
export function selectTests(changed: readonly string[], sources: ReadonlyMap<string, string>): string[] {
  const importers = Map.groupBy([...sources].flatMap(listImports), ({ imported }) => imported);
  const distances = new Map<string, number>();
  const visit = (path: string, distance: number): void => {
    if (distance > maxDistance || distance >= (distances.get(path) ?? Infinity)) return;
    distances.set(path, distance);
    for (const { importer } of importers.get(path) ?? [])
      visit(importer, distance + (importer.startsWith('test/') ? 0 : 1));
  };
  for (const path of changed) visit(path, 0);

  const tests = [...sources.keys()].filter(isUnitTest);
  const findTestFolder = (folder: string): string =>
    folder === 'test' || tests.some((test) => dirname(test) === folder)
      ? folder
      : findTestFolder(dirname(folder));
  const folders = changed
    .filter((path) => /^(src|test)\//.test(path) && !/^test\/.*\.ts$|\.md$/.test(path))
    .map((path) => findTestFolder(dirname(path).replace(/^src/, 'test')));
  const patterns = readers.filter(([files]) => changed.some((path) => files.test(path)));
  const hasChangedResults = changed.some((path) => path.startsWith('results/'));
  const readsResults = (test: string): boolean =>
    /^test\/(findings|decisions)\//.test(test) ||
    /results\/reference|referenceFolder/.test(sources.get(test)!);
  return tests.filter(
    (test) =>
      distances.has(test) ||
      (hasChangedResults && readsResults(test)) ||
      folders.includes(dirname(test)) ||
      patterns.some(([, each]) => each.test(test)),
  );
}

/** The type checker covers the imports of types. */
export function listImports([importer, text]: [string, string]): { importer: string; imported: string }[] {
  const paths = text.replaceAll(/^(import|export) type [^;=]*;/gm, '').matchAll(/'(\.\.?\/[^']+\.ts)'/g);
  return Array.from(paths, ([, path]) => ({ importer, imported: join(dirname(importer), path!) }));
}

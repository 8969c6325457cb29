import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../../src/base/installation.ts';
import { upgradeMutants } from '../../live/mutants/upgrade-mutants.ts';

test.each(upgradeMutants)('the live test can plant $mutant', ({ file, text }) => {
  expect(readFileSync(join(packageFolder, file), 'utf8').split(text)).toHaveLength(2);
});

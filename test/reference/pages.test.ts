import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeBuiltInExperiments } from './built-in-experiments.ts';
import { describeExperimentFormat } from './experiment-format.ts';
import { describeFaults } from './faults.ts';
import { describeLibrary } from './library.ts';
import { describeOptions } from './options.ts';
import { describeTrackRecord } from './track-record.ts';
import '../with-extensions.ts';

const marker = '<!-- The rest is generated from the code: npm run test:unit -- test/reference --update -->';

// The compiler orders a union by what it has seen before, so all pages are always generated, in this order.
test.each([
  ['experiment-format.md', describeExperimentFormat()],
  ['library.md', describeLibrary()],
  ['options.md', describeOptions()],
  ['faults.md', describeFaults()],
  ['built-in-experiments.md', await describeBuiltInExperiments()],
  ['track-record.md', describeTrackRecord()],
])(
  'docs/reference/%s is up to date (update it with npm run test:unit -- --update)',
  async (name, generated) => {
    const page = join(import.meta.dirname, '../../docs/reference', name);
    const [introduction] = readFileSync(page, 'utf8').split(marker);
    const blocks = [introduction!.trim(), marker, ...generated].filter(Boolean);
    await expect(`${blocks.join('\n\n')}\n`).toMatchFileSnapshot(page);
  },
);

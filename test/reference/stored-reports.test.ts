/** The reports beside the stored runs show today's output. Rewrite them with --update. */

import { existsSync, globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { listChoices } from '../../src/jobs/explore/menu.ts';
import { readSearch } from '../../src/jobs/explore/search-file.ts';
import { summarizeSearch } from '../../src/jobs/explore/summary.ts';
import { readUpgradeRequest } from '../../src/jobs/upgrade/model/upgrade-file.ts';
import { readRehearsal, renderUpgradeMarkdown } from '../../src/jobs/upgrade/pages/document.ts';
import { renderRunbookMarkdown, writeRunbook } from '../../src/jobs/upgrade/runbook/runbook.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { mergeSizes } from '../../src/model/cluster/mode.ts';
import { createTopology } from '../../src/model/cluster/topology.ts';
import { summaryMd } from '../../src/reports/suite/summary-md.ts';
import { reference } from '../findings/stored-runs.ts';

const suites = globSync('**/summary.md', { cwd: reference })
  .map(dirname)
  .filter((name) => existsSync(join(reference, name, 'suite.json.gz')));

test.each(suites)('the summary of %s', async (name) => {
  const folder = join(reference, name);
  await expect(summaryMd(readResults(folder))).toMatchFileSnapshot(join(folder, 'summary.md'));
});

test.each(globSync('**/upgrade.json', { cwd: reference }).map(dirname))('the report of %s', async (name) => {
  const folder = join(reference, name);
  const rehearsal = readRehearsal(folder, readUpgradeRequest(folder)!, readResults(folder).results);
  await expect(renderUpgradeMarkdown(rehearsal)).toMatchFileSnapshot(join(folder, 'upgrade.md'));
  await expect(renderRunbookMarkdown(writeRunbook(rehearsal))).toMatchFileSnapshot(
    join(folder, 'runbook.md'),
  );
});

test.each(['kraft', 'zk'] as const)('the summary of the search in the mode %s', async (mode) => {
  const folder = join(reference, `search-${mode}`);
  const summary = summarizeSearch(readSearch(folder), listChoices(createTopology(mode, mergeSizes())));
  await expect(`${summary}\n`).toMatchFileSnapshot(join(folder, 'summary.md'));
});

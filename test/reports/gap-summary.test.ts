import { expect, test } from 'vitest';
import { translate } from '../../src/base/compatibility/formats.ts';
import { readUpgradeRequest } from '../../src/jobs/upgrade/model/upgrade-file.ts';
import {
  formatVerdict,
  readRehearsal,
  renderUpgradeMarkdown,
} from '../../src/jobs/upgrade/pages/document.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { summarizeGaps } from '../../src/reports/gap-summary.ts';
import type { RealSetup } from '../../src/session/risks/rule.ts';
import { listUnknowns } from '../../src/session/risks/unknowns.ts';

const withoutFiles = listUnknowns({ topics: [], nodes: {}, flows: [] } as unknown as RealSetup);
const load = { subject: 'overload', step: 'add --load' };

test('names each gap once, and only the step that closes the most', () => {
  const [first, second] = summarizeGaps([load, ...withoutFiles, load]);
  expect(first).toMatch(
    /^Not checked: your topics; [^;]+ the loss of a rack; your storage\. .*"init HOST:PORT"/,
  );
  expect(second).toBe('Also not checked: overload; the acks of your producers; your quorum.');
  expect(summarizeGaps([])).toEqual([]);
});

test('asks for permissions if init has already tried to read the cluster', () => {
  const refused = { subject: 'some topics', needs: 'permissions' } as const;
  expect(summarizeGaps([...withoutFiles, refused])[0]).toContain('"init --refresh" with the permissions');
});

test('reads what a gap needs from the sentences of earlier versions, and prefers its fields', () => {
  const earlier = withoutFiles.map(({ subject, reason }) => ({ subject, reason }));
  const read = (notChecked: object[]): unknown =>
    translate({ assessment: { notChecked } }).assessment.notChecked;
  expect(read(earlier)).toEqual(withoutFiles);
  expect(read([{ ...earlier[0], needs: 'permissions' }])).toMatchObject([{ needs: 'permissions' }]);
});

test('a gap needs only a subject and a reason', () => {
  const unknown = { subject: 'whether your service commits its offsets', reason: 'it has no group' };
  expect(summarizeGaps([unknown])[0]).toBe(`Not checked: ${unknown.subject}.`);
});

test('what cannot change a go is only in the report', () => {
  const folder = 'results/reference/teams/logistics/whole-way';
  const rehearsal = readRehearsal(folder, readUpgradeRequest(folder)!, readResults(folder).results);
  const text = formatVerdict(rehearsal).replaceAll(/\s+/g, ' ');
  expect(text.match(/your internal topics/g)).toHaveLength(1);
  expect(text).toContain('The report has the full list');
  expect(text).not.toMatch(/znode|loss of a rack/);
  expect(renderUpgradeMarkdown(rehearsal)).toMatch(/## Not checked.*znode.*loss of a rack/s);
});

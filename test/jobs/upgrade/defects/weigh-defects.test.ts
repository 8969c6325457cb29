import { expect, test } from 'vitest';
import { weighDefects } from '../../../../src/jobs/upgrade/defects/weigh-defects.ts';
import { readCatalogue } from '../../../../src/model/defects/catalogue.ts';
import type { Defect } from '../../../../src/model/defects/defect.ts';

const serious: Defect = {
  ...{ id: 'KAFKA-1', component: 'broker', effect: 'It stops.', harm: 'stops-node', evidence: 'None.' },
  ...{ likelihood: 'common', recovery: 'repair', during: 'operation', needs: [] },
  ...{ introduced: ['4.2.0'], fixed: ['4.2.1'] },
};
const workaround = { advice: 'Avoid it.' };

function weigh(to: string, defects: Defect[]) {
  const setup = { version: '4.1.2', mode: 'kraft', traits: {} } as const;
  const change = { route: { mode: 'kraft', from: '4.1.2', to }, before: setup, after: setup } as const;
  const catalogue = readCatalogue();
  const team = { offered: catalogue.releases, listStopovers: () => [], provider: undefined };
  const [first] = weighDefects({ ...catalogue, ...team, defects }, change).exposed;
  return [first?.consequence, first?.remedy?.version];
}

test.each<[string, Partial<Defect>, Partial<Defect>, unknown[]]>([
  ['has a workaround', {}, { workaround }, ['no-go', '4.2.2']],
  ['only the last patch has', {}, { introduced: ['4.2.2'] }, ['no-go', '4.2.1']],
  ['is worse than the first one', { workaround }, {}, ['workaround', undefined]],
  ['a newer line lacks', {}, {}, ['no-go', '4.3.2']],
  ['no release avoids', {}, { fixed: [] }, ['none', undefined]],
])('a patch brings another defect that %s', (_, first, second, expected) => {
  const brought = { ...serious, id: 'KAFKA-2', introduced: ['4.2.1'], fixed: ['4.3.0'], ...second };
  expect(weigh('4.2.0', [{ ...serious, ...first }, brought])).toEqual(expected);
});

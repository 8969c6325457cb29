import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { compareVersions, kafkaReleases } from '../../../src/model/cluster/mode.ts';
import { catalogueFolder, readCatalogue } from '../../../src/model/defects/catalogue.ts';
import { aboutSchema } from '../../../src/model/defects/defect.ts';
import { compareDefects, type DefectSetup } from '../../../src/model/defects/match.ts';
import { isAffected } from '../../../src/model/defects/releases.ts';
import { dismissedFolder, readLabels } from '../../defects/labels.ts';
import { read, root } from '../../docs/pages.ts';

const catalogue = readCatalogue();
const { defects, ...about } = catalogue;

test('all entries and dismissals are valid, and commands read the same entries', () => {
  const labels = readLabels(catalogueFolder, dismissedFolder);
  expect(labels.problems).toEqual([]);
  expect(labels.defects).toEqual(defects);
});

test('the catalogue knows every release that kafka-chaos supports, and is part of the package', () => {
  expect(aboutSchema.parse(about).releases).toEqual(expect.arrayContaining(kafkaReleases));
  expect(JSON.parse(read('package.json')).files).toContain('defects');
});

test('every entry affects a release', () => {
  expect(defects.filter((defect) => !about.releases.some((each) => isAffected(defect, each)))).toEqual([]);
});

test('the catalogue has the defects of the track record and of the recorded histories', () => {
  const section = read('docs/reference/track-record.md').split('\n## ')[1]!;
  const histories = globSync('*.gz', { cwd: join(root, 'test/corpus/kafka') });
  const numbers = [section, ...histories].join().match(/\b\d{5}\b/g)!;
  const ids = new Set(defects.flatMap(({ id, fixedBy = [] }) => [id, ...fixedBy]));
  expect(numbers.length).toBeGreaterThan(20);
  expect(numbers.filter((number) => !ids.has(`KAFKA-${number}`))).toEqual([]);
});

type Facts = Partial<DefectSetup>;
const ofBroker = (settings: Record<string, string>): Facts => ({ settings: { broker: [settings] } });
const has = (traits: DefectSetup['traits']): Facts => ({ traits });
const tieredWith = (bytes: string): Facts => ({
  traits: { 'tiered-storage': true },
  settings: { topic: [{ 'remote.storage.enable': 'true', 'retention.bytes': bytes }] },
});
const listeningOn = (address: string): Facts => ({
  traits: { 'static-quorum': true, 'unadvertised-controllers': true },
  settings: { controller: [{ listeners: `CONTROLLER://${address}:9093` }] },
});
const classicWith = (library: 'java' | 'kafkajs'): Facts => ({
  traits: { 'classic-groups': true },
  clients: [{ library }],
});

/** The same version on both sides is a migration. */
function isNamed(id: string, from: string, to: string, facts: Facts): boolean {
  const after: DefectSetup = { version: to, mode: 'kraft', traits: {}, ...facts };
  const before: DefectSetup = {
    ...after,
    version: from,
    ...(compareVersions(from, to) === 0 && { mode: 'zk' }),
  };
  const { during, added, kept } = compareDefects(catalogue, before, after);
  return [...during, ...added, ...kept].some(
    ({ defect, unknown }) => defect.id === id && unknown.length === 0,
  );
}

test.each<[string, string, string, Facts, Facts]>([
  ['KAFKA-16583', '3.6.2', '3.7.0', {}, { mode: 'zk' }],
  [
    'KAFKA-17584',
    '3.6.2',
    '3.8.0',
    ofBroker({ 'log.retention.hours': '2160' }),
    ofBroker({ 'log.retention.hours': '2160', 'log.retention.ms': '7776000000' }),
  ],
  ['KAFKA-18281', '3.7.1', '3.9.0', listeningOn('0.0.0.0'), listeningOn('')],
  ['KAFKA-20380', '3.7.1', '3.9.1', listeningOn('0.0.0.0'), listeningOn('controller-1')],
  ['KAFKA-19427', '3.9.2', '4.0.0', ofBroker({ 'message.max.bytes': '1073741824' }), ofBroker({})],
  ['KAFKA-20322', '4.1.1', '4.2.0', has({ transactions: true }), has({ transactions: false })],
  ['KAFKA-20732', '3.9.2', '4.2.2', tieredWith('1000000'), tieredWith('-1')],
  ['KAFKA-20734', '4.2.2', '4.4.0', has({ transactions: true }), has({ transactions: false })],
  ['KAFKA-21468', '3.9.2', '4.2.2', classicWith('java'), classicWith('kafkajs')],
  ['KAFKA-21062', '3.9.2', '3.9.2', {}, { mode: 'zk' }],
  ['KAFKA-19026', '3.9.2', '3.9.2', ofBroker({ 'alter.config.policy.class.name': 'Policy' }), ofBroker({})],
  ['KAFKA-20395', '4.3.2', '4.4.0', has({ 'dynamic-quorum': true }), has({ 'dynamic-quorum': false })],
  [
    'KAFKA-20169',
    '4.3.2',
    '4.4.0',
    has({ 'streams-groups': true, 'static-members': true }),
    has({ 'streams-groups': true, 'static-members': false }),
  ],
])('%s is named from %s to %s, but only for a setup with its traits', (id, from, to, exposed, safe) => {
  expect([isNamed(id, from, to, exposed), isNamed(id, from, to, safe)]).toEqual([true, false]);
});

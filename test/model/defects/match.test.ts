import { describe, expect, test } from 'vitest';
import { readCatalogue } from '../../../src/model/defects/catalogue.ts';
import { describeCondition, meetsCondition, type SetupFacts } from '../../../src/model/defects/conditions.ts';
import type { Condition, Defect, SettingTest } from '../../../src/model/defects/defect.ts';
import {
  compareDefects,
  type DefectSetup,
  findDefects,
  isSerious,
} from '../../../src/model/defects/match.ts';
import { isAffected } from '../../../src/model/defects/releases.ts';
import { createDefect } from './entries.ts';

const releases = ['3.6.2', '3.7.0', '3.7.1', '3.8.0', '3.9.0', '3.9.1', '3.9.2', '4.0.0', '4.0.1', '4.1.0'];
const toCatalogue = (...entries: Partial<Defect>[]) => ({
  ...readCatalogue(),
  releases,
  defects: entries.map(createDefect),
});
const toSetup = (version: string, facts: Partial<DefectSetup> = {}): DefectSetup => ({
  version,
  mode: 'kraft',
  traits: {},
  ...facts,
});

test.each([
  [['3.7.0'], ['3.7.1', '3.9.0'], '3.7.0 3.8.0'],
  [['3.9.1', '4.0.0'], ['4.0.1', '4.1.0'], '3.9.1 3.9.2 4.0.0'],
  [['3.7.1', '4.0.0'], [], '3.7.1 4.0.0 4.0.1 4.1.0'],
  [['3.9.0'], ['3.9.3'], '3.9.0 3.9.1 3.9.2'],
])('a defect from %j with a fix in %j affects %s', (introduced, fixed, affected) => {
  const defect = createDefect({ introduced, fixed });
  expect(releases.filter((release) => isAffected(defect, release)).join(' ')).toBe(affected);
});

test.each([
  ['common', [false, true, true]],
  ['occasional', [false, false, true]],
  ['rare', [false, false, false]],
] as const)('whether a defect that is %s is serious depends on its recovery', (likelihood, answers) => {
  const recoveries = ['automatic', 'restart', 'repair'] as const;
  expect(recoveries.map((recovery) => isSerious(createDefect({ likelihood, recovery })))).toEqual(answers);
  expect(isSerious(createDefect({ likelihood, recovery: 'repair', harm: 'other' }))).toBe(false);
});

describe('a condition', () => {
  test.each<[SettingTest, string | null | undefined, boolean | undefined]>([
    [{ is: 'true' }, 'TRUE', true],
    [{ is: 'true' }, undefined, false],
    [{ is: 'true' }, null, undefined],
    [{ is: 'true', default: 'true' }, undefined, true],
    [{ is: 'true', default: 'true' }, 'false', false],
    [{ isNot: '168' }, '72', true],
    [{ isNot: '168' }, '168', false],
    [{ isNot: '168' }, undefined, false],
    [{ atLeast: 0 }, '0', true],
    [{ atLeast: 0 }, '-1', false],
    [{ atLeast: 0 }, '', false],
    [{ contains: 'compact' }, 'delete,compact', true],
    [{ isSet: true }, null, true],
    [{ isSet: true }, '', false],
    [{ isSet: false }, undefined, true],
  ])('%j of the value %j is %s', (settingTest, value, answer) => {
    const facts = { traits: {}, settings: { broker: [value === undefined ? {} : { key: value }] } };
    expect(meetsCondition(facts, { of: 'broker', settings: { key: settingTest } })).toBe(answer);
  });

  test('needs one topic that passes all of its tests, and is unknown without the topics', () => {
    const condition: Condition = { of: 'topic', settings: { a: { is: '1' }, b: { is: '2' } } };
    const meets = (topic?: Record<string, string>[]) =>
      meetsCondition({ traits: {}, settings: { topic } }, condition);
    expect([meets([{}, { a: '1', b: '2' }]), meets([{ a: '1' }, { b: '2' }]), meets()]).toEqual([
      true,
      false,
      undefined,
    ]);
  });

  test.each<[SetupFacts['clients'], boolean | undefined]>([
    [[{ library: 'librdkafka', version: '2.9.0' }], true],
    [[{ library: 'librdkafka', version: '2.11.0' }], false],
    [[{ library: 'java', version: '2.9.0' }], false],
    [[{ library: 'librdkafka' }], undefined],
    [undefined, undefined],
  ])('on an old librdkafka is, for the clients %j, %s', (clients, answer) => {
    expect(meetsCondition({ traits: {}, clients }, { client: 'librdkafka', before: '2.11' })).toBe(answer);
  });

  test.each([
    [{ scram: true }, true],
    [{ scram: false }, undefined],
    [{ scram: false, oauth: false }, false],
  ])('with alternatives is, for %j, %s', (traits, answer) => {
    expect(meetsCondition({ traits }, { anyOf: ['scram', 'oauth'] })).toBe(answer);
  });

  test('has words for a message', () => {
    const ofTopic = { 'remote.storage.enable': { is: 'true' }, 'retention.bytes': { atLeast: 0 } };
    expect(describeCondition({ of: 'topic', settings: ofTopic })).toBe(
      'a topic with remote.storage.enable=true and retention.bytes of 0 or more',
    );
    expect(describeCondition({ anyOf: ['kerberos', { client: 'librdkafka', before: '2.11' }] })).toBe(
      'Kerberos logins or librdkafka older than 2.11',
    );
  });
});

describe('a setup', () => {
  test('has a defect unless it rules out a condition, and the match names what is unknown', () => {
    const catalogue = toCatalogue({ needs: ['kraft', 'transactions', 'compression'] });
    const find = (facts: Partial<DefectSetup>) =>
      findDefects(catalogue, toSetup('3.9.2', facts)).map(({ unknown }) => unknown);
    expect(find({ traits: { transactions: true, compression: true } })).toEqual([[]]);
    expect(find({ traits: { transactions: true }, mode: 'kraft-combined' })).toEqual([['compression']]);
    expect(find({ traits: { transactions: false } })).toEqual([]);
    expect(find({ mode: 'zk' })).toEqual([]);
  });

  test.each([
    [['3.9.2', '4.0.0'], 'kraft', '3.9.2'],
    [['3.9.3', '4.0.1', '4.1.0'], 'kraft', '4.0.1'],
    [['3.9.3'], 'zk', undefined],
    [['4.2.0'], 'kraft', undefined],
  ] as const)('with a fix in %j and the mode %s can go to %s', (fixed, mode, fixedIn) => {
    const matches = findDefects(toCatalogue({ fixed: [...fixed] }), toSetup('3.9.0', { mode }));
    expect(matches.map((match) => match.fixedIn)).toEqual([fixedIn]);
  });

  test.each<[DefectSetup['clients'], string[]]>([
    [[{ library: 'java', version: '3.7.0' }], ['3.7.0']],
    [[{ library: 'java', version: '3.7' }], ['3.7.2']],
    [[{ library: 'java', version: '3.7.0', role: 'consumer' }], []],
    [[{ library: 'java', version: '3.8.0' }], []],
    [[{ library: 'kafkajs', version: '3.7.0' }], []],
    [[{ library: 'java' }], []],
  ])(
    "has a producer's defect by the version of its clients %j, and not of its brokers",
    (clients, versions) => {
      const catalogue = toCatalogue({ component: 'producer', fixed: ['3.8.0'] });
      const matches = findDefects(catalogue, toSetup('3.7.1', { clients }));
      expect(matches.map(({ version }) => version)).toEqual(versions);
    },
  );

  test("has MirrorMaker's defects only with an affected MirrorMaker", () => {
    const catalogue = toCatalogue({ component: 'mirrormaker', fixed: ['3.8.0'] });
    const find = (facts: Partial<DefectSetup>) => findDefects(catalogue, toSetup('3.7.0', facts));
    expect(find({})).toMatchObject([{ unknown: ['mirrormaker'] }]);
    expect(find({ traits: { mirrormaker: false } })).toEqual([]);
    expect(find({ traits: { mirrormaker: true }, mirrorMakerVersion: '3.9.0' })).toEqual([]);
  });

  test('gets its worst defect first', () => {
    const catalogue = toCatalogue(
      { id: 'KAFKA-1', harm: 'other' },
      { id: 'KAFKA-2', likelihood: 'rare' },
      { id: 'KAFKA-3', needs: ['quotas'] },
      { id: 'KAFKA-4' },
      { id: 'KAFKA-5', harm: 'loses-data' },
    );
    const ids = findDefects(catalogue, toSetup('3.9.2')).map(({ defect }) => defect.id);
    expect(ids).toEqual(['KAFKA-5', 'KAFKA-4', 'KAFKA-3', 'KAFKA-2', 'KAFKA-1']);
  });
});

describe('a change', () => {
  const strikes = (entry: Partial<Defect>, before: DefectSetup, after: DefectSetup): boolean =>
    compareDefects(toCatalogue(entry), before, after).during.length > 0;

  test('adds, keeps and cures defects, by its versions and by its traits', () => {
    const catalogue = toCatalogue(
      { id: 'KAFKA-1', introduced: ['4.0.0'] },
      { id: 'KAFKA-2' },
      { id: 'KAFKA-3', fixed: ['4.0.0'] },
      { id: 'KAFKA-4', needs: ['quotas'] },
    );
    const withQuotas = (version: string, quotas: boolean) => toSetup(version, { traits: { quotas } });
    expect(compareDefects(catalogue, withQuotas('3.9.2', false), withQuotas('4.0.0', true))).toMatchObject({
      during: [],
      added: [{ defect: { id: 'KAFKA-1' } }, { defect: { id: 'KAFKA-4' } }],
      kept: [{ defect: { id: 'KAFKA-2' } }],
      cured: [{ defect: { id: 'KAFKA-3' } }],
    });
  });

  test.each([
    ['3.6.2', '3.7.0', true],
    ['3.6.2', '3.9.0', true],
    ['3.6.2', '3.9.1', false],
    ['3.7.0', '3.9.0', false],
  ])('from %s to %s meets a defect of rolling upgrades across 3.7: %s', (from, to, answer) => {
    const entry = { during: 'rolling-upgrade', crossing: '3.7' } as const;
    expect(strikes({ ...entry, fixed: ['3.9.1'] }, toSetup(from), toSetup(to))).toBe(answer);
  });

  test('crosses a line with its metadata version, and not with its software, in a feature upgrade', () => {
    const entry = { during: 'feature-upgrade', crossing: '3.7' } as const;
    const old = { metadataVersion: '3.6-IV2' };
    expect(strikes(entry, toSetup('3.8.0', old), toSetup('3.9.0'))).toBe(true);
    expect(strikes(entry, toSetup('3.8.0'), toSetup('3.9.0'))).toBe(false);
    expect(strikes(entry, toSetup('3.6.2'), toSetup('3.9.0', old))).toBe(false);
  });

  test('to another patch is a rolling upgrade, but no feature upgrade', () => {
    const [before, after] = [toSetup('3.9.0'), toSetup('3.9.2')];
    expect(strikes({ during: 'rolling-upgrade' }, before, after)).toBe(true);
    expect(strikes({ during: 'feature-upgrade' }, before, after)).toBe(false);
    expect(strikes({ during: 'rolling-upgrade' }, after, after)).toBe(false);
  });

  test('meets the defects of the old version in a rollback', () => {
    const entry = { during: 'rollback' as const, fixed: ['3.9.1'] };
    expect(strikes(entry, toSetup('3.9.0'), toSetup('4.0.0'))).toBe(true);
    expect(strikes(entry, toSetup('3.9.1'), toSetup('4.0.0'))).toBe(false);
  });

  test.each(['migration', 'migration-rollback'] as const)('has both modes in a %s', (during) => {
    const entry: Partial<Defect> = { during, needs: ['zookeeper', 'kraft'] };
    const withZooKeeper = toSetup('3.9.1', { mode: 'zk' });
    expect(strikes(entry, withZooKeeper, toSetup('3.9.1'))).toBe(true);
    expect(strikes(entry, withZooKeeper, toSetup('3.9.2', { mode: 'zk' }))).toBe(false);
    expect(findDefects(toCatalogue({ during }), withZooKeeper)).toEqual([]);
  });
});

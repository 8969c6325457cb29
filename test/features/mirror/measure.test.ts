import { expect, test } from 'vitest';
import { listCauses, spellChanges } from '../../../src/features/mirror/explain.ts';
import { measureMirror } from '../../../src/features/mirror/measure/index.ts';
import { mirror as feature } from '../../../src/features/mirror/results.ts';
import { range, writeMirror } from './mirror-history.ts';

/** 90 records are written, and 60 copied. The lagging group has processed 30. */
const beforeSwitch = (about = {}) =>
  writeMirror(about)
    .write(range(0, 90))
    .copy(range(0, 60))
    .read('primary', { current: range(0, 90), lagging: range(0, 30), new: range(0, 90) });

const lostRegion = (about = {}) =>
  beforeSwitch(about)
    .sample({ current: 15, lagging: 8 })
    .switch()
    .write(range(90, 99), 'standby')
    .read('standby', {
      current: [...range(45, 60), ...range(90, 99)],
      lagging: [...range(24, 60), ...range(90, 99)],
      new: range(96, 99),
    });

test('a run without a mirror has no result', () => {
  expect(measureMirror().result()).toBeNull();
});

test('a failover is counted by ids, and lost records do not count as skipped', () => {
  expect(lostRegion().end()).toMatchObject({
    ...{ acknowledged: 90, lost: 30, lostMs: 290, duplicated: 0, aborted: 0 },
    failover: {
      ...{ writesMs: 30, readsMs: 90, reread: 15, skipped: 6 },
      groups: {
        current: { offsets: 'translated', reread: 15, skipped: 0 },
        lagging: { offsets: 'translated', reread: 6, skipped: 0 },
        new: { offsets: 'missing', reread: 0, skipped: 6 },
      },
    },
    worst: { lost: 30, reread: 15, skipped: 6 },
  });
});

test('a run that was broken off does not claim that records are lost', () => {
  expect(lostRegion().measure()).toMatchObject({ lost: null, lostMs: null, failover: null });
});

test('a group that has not reached the end has skipped an unknown number', () => {
  const { failover } = lostRegion().end('new');
  expect(failover).toMatchObject({ skipped: null, groups: { new: { skipped: null } } });
});

test('the worst moment is found although the mirror has caught up since', () => {
  const mirror = beforeSwitch()
    .sample({ current: 2, lagging: 12, new: 20 })
    .copy(range(60, 90))
    .sample({ current: 30, lagging: 10, new: 30 })
    .end();
  expect(mirror).toMatchObject({ lost: 0, failover: null });
  expect(mirror.worst).toMatchObject({
    ...{ lost: 30, lostMs: 290, reread: 54, rereadMs: 530 },
    groups: { current: { reread: 54, skipped: 0 }, lagging: { reread: 0, skipped: 6 } },
  });
});

test.each([
  ['latest', { reread: 0, skipped: 30 }],
  ['earliest', { reread: 30, skipped: 0 }],
])('a group without offsets starts at the %s record', (offsetReset, expected) => {
  expect(beforeSwitch({ offsetReset }).sample({}).end().worst.groups.lagging).toEqual(expected);
});

test('the time before the new group has offsets is reported, and is not the worst moment', () => {
  const caughtUp = { current: 20, lagging: 10 };
  const mirror = beforeSwitch({ offsetReset: 'earliest' })
    .sample(caughtUp)
    .sample({ ...caughtUp, new: 20 })
    .end();
  expect(mirror).toMatchObject({
    newGroup: { hasOffsets: true, withoutOffsetsMs: 890 },
    worst: { reread: 0 },
  });
});

test('a duplicate is read again only once, and saves its record from being skipped', () => {
  const mirror = beforeSwitch()
    .copy([...range(27, 60), -1])
    .sample({ current: 0, lagging: 20, new: 0 })
    .end();
  expect(mirror).toMatchObject({ duplicated: 33, aborted: 1 });
  expect(mirror.worst.groups).toMatchObject({ current: { reread: 60 }, lagging: { reread: 3, skipped: 0 } });
});

test.each([
  ['3.4.0', true],
  ['4.3.1', false],
])('offsets beyond the end are blamed on KAFKA-12468 with MirrorMaker %s: %s', (version, isKnown) => {
  const mirror = beforeSwitch({ version }).sample({ current: 30, lagging: 10, new: 30 }).switch().end();
  expect(mirror.worst.groups.current.skipped).toBe(30);
  expect(listCauses(mirror)[0]!.text.includes('KAFKA-12468')).toBe(isKnown);
});

test.each([
  [
    undefined,
    '--set mirror:refresh.groups.interval.seconds=5',
    '--set mirror:consumer.isolation.level=read_committed',
  ],
  ['properties', 'a->b.refresh.groups.interval.seconds=5', 'a.consumer.isolation.level=read_committed'],
  [
    'strimzi',
    'refresh.groups.interval.seconds: 5 (config of checkpointConnector)',
    'consumer.isolation.level: read_committed (config of sourceConnector)',
  ],
])('advice is written for the file %s', (file, ...lines) => {
  const mirror = lostRegion({ file }).copy([-1]).end();
  expect(spellChanges(mirror, listCauses(mirror))).toEqual(expect.arrayContaining(lines));
});

test('lost records break a guarantee, unless the switch was sudden', () => {
  const findRole = (isPlanned: boolean) =>
    feature.metrics!(beforeSwitch().switch(isPlanned).end(), null!).find(({ field }) => field === 'lost')!
      .role;
  expect([findRole(true), findRole(false)]).toEqual(['guarantee', undefined]);
});

test('a setting that only topics have is not advised for brokers', () => {
  const differences = [{ name: 'message.timestamp.type', primary: 'LogAppendTime', standby: 'CreateTime' }];
  expect(listCauses(lostRegion({ differences }).end()).map(({ advice }) => advice)).toContain(
    'Set message.timestamp.type=LogAppendTime on the topic in the standby cluster.',
  );
});

test('no advice makes the copy less durable or less available', () => {
  const advise = (name: string, primary: string, standby: string) => {
    const mirror = lostRegion({ differences: [{ name, primary, standby }] }).end();
    const cause = listCauses(mirror).find(({ id }) => id === name)!;
    return cause.advice ?? spellChanges(mirror, [cause])[0];
  };
  expect(advise('min.insync.replicas', '2', '1')).toMatch(
    /^Give all standby topics at least 3 replicas, and then/,
  );
  expect(advise('min.insync.replicas', '1', '2')).toBeUndefined();
  expect(advise('unclean.leader.election.enable', 'true', 'false')).toBeUndefined();
  expect(advise('replication.factor', '1', '2')).toBeUndefined();
});

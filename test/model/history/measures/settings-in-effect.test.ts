import { expect, it } from 'vitest';
import type { Values } from '../../../../src/model/cluster/session.ts';
import { compareSettingsInEffect } from '../../../../src/model/history/measures/settings-in-effect.ts';
import { event, fold } from '../literals.ts';

const compare = (before: Values, after?: Values) =>
  fold(
    [
      event(0, { kind: 'settings', when: 'before', settings: before }),
      ...(after ? [event(9_000, { kind: 'settings', when: 'after', settings: after })] : []),
    ],
    compareSettingsInEffect(),
  );

it('keeps the changed values and those of the session, but no setting that only one version has', () => {
  const same = { 'num.io.threads': '8', 'broker.heartbeat.interval.ms': '2000' };
  expect(
    compare(
      { ...same, 'min.insync.replicas': '2', 'metric.reporters': null, 'removed.key': '1' },
      { ...same, 'min.insync.replicas': '1', 'metric.reporters': '', 'new.key': '1' },
    ),
  ).toEqual({
    before: { 'broker.heartbeat.interval.ms': '2000', 'min.insync.replicas': '2' },
    after: { 'broker.heartbeat.interval.ms': '2000', 'min.insync.replicas': '1' },
  });
});

it('compares the limit for future timestamps with its predecessor', () => {
  const key = 'log.message.timestamp.after.max.ms';
  expect(compare({ 'log.message.timestamp.difference.max.ms': '60000' }, { [key]: '3600000' })).toEqual({
    before: { [key]: '60000' },
    after: { [key]: '3600000' },
  });
});

it('has no result if the run ended early', () => {
  expect(compare({ 'min.insync.replicas': '2' })).toBeUndefined();
});

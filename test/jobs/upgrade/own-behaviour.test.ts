import { expect, it } from 'vitest';
import { describeOwnBehaviour } from '../../../src/jobs/upgrade/own-behaviour.ts';

const written = {
  'zookeeper.connect': 'zk:2181',
  'zookeeper.session.timeout.ms': '25000',
  'password.encoder.secret': 'hunter2-hunter2',
  'controller.socket.timeout.ms': '10000',
  'log.message.timestamp.difference.max.ms': '60000',
  'min.insync.replicas': '2',
  'log.dirs': '/one, /two',
};
const isRemovedIn4 = (key: string): boolean => /^(zookeeper|password|log\.message)\./.test(key);

it('names the settings that a migration retires, and stores no secret or path', () => {
  const found = describeOwnBehaviour(
    written,
    { mode: 'zk-to-kraft', from: '3.9.2', to: '3.9.2' },
    () => false,
  );
  expect(found).toEqual({
    timeouts: { 'zookeeper.session.timeout.ms': '25000' },
    retired: [
      { key: 'zookeeper.session.timeout.ms', instead: expect.stringContaining('broker.session.timeout.ms') },
      { key: 'password.encoder.secret', instead: expect.stringContaining('unencrypted') },
    ],
    logDirectories: 2,
  });
});

it('names only the settings that had an effect in KRaft before a rolling upgrade', () => {
  const { retired } = describeOwnBehaviour(
    written,
    { mode: 'kraft', from: '3.9.2', to: '4.4.0' },
    isRemovedIn4,
  );
  expect(retired).toEqual([
    {
      key: 'log.message.timestamp.difference.max.ms',
      instead: 'use log.message.timestamp.before.max.ms and log.message.timestamp.after.max.ms',
    },
    {
      key: 'min.insync.replicas',
      instead: 'after the feature upgrade, the cluster-wide dynamic default applies',
    },
  ]);
});

/** Boots each release of Kafka 3, and kills a leader. */
import { test } from 'vitest';
import { expectKillLeaderToPass, listReleases } from './kill-leader.ts';

const releases = listReleases(3);

test.each(releases)('kill-leader passes on Kafka %s', (version) => expectKillLeaderToPass(version, 'kraft'));

// Before Kafka 3.6, a ZooKeeper server needs its own hosts file. test/live/upgrades boots 3.6.
test('kill-leader passes with ZooKeeper on the oldest release', () =>
  expectKillLeaderToPass(releases[0]!, 'zk'));

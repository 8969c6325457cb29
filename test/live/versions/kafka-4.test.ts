/** Boots each release of Kafka 4, and kills a leader. */
import { test } from 'vitest';
import { expectKillLeaderToPass, listReleases } from './kill-leader.ts';

test.each(listReleases(4))('kill-leader passes on Kafka %s', (version) =>
  expectKillLeaderToPass(version, 'kraft'),
);

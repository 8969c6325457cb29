/** test/live/advice/topics.test.ts writes to topics of these shapes. */
import { expect, test } from 'vitest';
import { adviseOnTopic } from '../../../../src/jobs/upgrade/pages/verdict.ts';
import { advisedShapes } from './topic-shapes.ts';

test.each(advisedShapes)('the advice turns $fragile into $advised', ({ fragile, advised }) => {
  const [replicas, minIsr] = fragile;
  const advice = adviseOnTopic(replicas, minIsr);
  expect([
    Number(/replication factor to (\d+)/.exec(advice)?.[1] ?? replicas),
    Number(/min\.insync\.replicas to (\d+)/.exec(advice)?.[1] ?? minIsr),
  ]).toEqual(advised);
});

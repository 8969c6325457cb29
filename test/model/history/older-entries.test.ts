import { expect, test } from 'vitest';
import { findEntryProblem } from '../../../src/model/history/validate.ts';

test('accepts a client without the names of its settings, as older histories have it', () => {
  const entry = {
    type: 'event',
    timeNs: 1,
    kind: 'foreign-client',
    client: 'a',
    software: 'b',
    timeouts: {},
  };
  expect(findEntryProblem(entry)).toBeUndefined();
});

import { expect, test } from 'vitest';
import { parseDefaultLevels } from '../../../../src/jobs/upgrade/run/finalize.ts';

test('reads the default levels of features', () => {
  const printed = 'metadata.version=27 (4.1)\nkraft.version=1\nshare.version=0\n';
  expect(Object.fromEntries(parseDefaultLevels(0, printed))).toEqual({
    'metadata.version': 27,
    'kraft.version': 1,
    'share.version': 0,
  });
});

test('finds none in Kafka before 4.0', () => {
  expect(parseDefaultLevels(1, "error:  invalid  choice:  'version-mapping'").size).toBe(0);
  expect(() => parseDefaultLevels(1, 'Error: could not open jvm.args')).toThrow('could not open jvm.args');
});

import { expect, test } from 'vitest';
import { suggestNames } from '../../../src/base/text/suggest.ts';

test('suggests up to three similar names, the closest first', () => {
  const names = ['kill-leader', 'kill-follower', 'stop-leader', 'pause-leader', 'wipe'];
  expect(suggestNames('kil-leader', names)).toBe('did you mean kill-leader, stop-leader or pause-leader?');
  expect(suggestNames('follower', names)).toBe('did you mean kill-follower?');
  expect(suggestNames('kil', [...names, 'kill'])).toMatch(/^did you mean kill, /);
  expect(suggestNames('latency', names)).toBe('');
});

import { expect, test } from 'vitest';
import { formatFaults } from '../../../src/entry/commands/control.ts';

test('a fault on many links takes a few lines, and says how its targets were resolved', () => {
  const links = [2, 3, 4, 5, 6].map((id) => `broker-1->broker-${id}`);
  const evidence = {
    'broker-1': 'broker-1',
    'the leader': 'broker-2',
    ...Object.fromEntries(links.map((link) => [link, 'no response'])),
  };
  expect(formatFaults([{ fault: 'partition', nodes: [], links, evidence }], 'injected')).toBe(
    `injected: partition on 5 links of broker-1
  the leader: broker-2
  broker-1->broker-2: no response
  broker-1->broker-3: no response
  broker-1->broker-4: no response
  and 2 more (--json lists all links)
`,
  );
});

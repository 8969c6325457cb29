import { expect, test } from 'vitest';
import { describeStuckClients } from '../../src/reports/run/stuck-clients.ts';

const describeAfter = (kind: string): string[] =>
  describeStuckClients({
    faults: [
      { kind, nodes: [], links: [], injectedAtMs: 0, healedAtMs: 87_000, evidence: {}, healingEvidence: {} },
    ],
    phases: [{ name: 'healing', atMs: 80_000 }],
    delays: Object.entries({ early: 45_000, late: 81_000 }).map(([client, toMs]) => ({
      client,
      does: 'writes',
      partition: 0,
      fromMs: 15_000,
      toMs,
      clusterMs: 0,
      parts: [],
    })),
  });

test('names the producers that kept a forgotten connection until the healing began', () => {
  expect(describeAfter('forget-idle')).toEqual([expect.stringMatching(/^late still could not write/)]);
  expect(describeAfter('pause')).toEqual([]);
});

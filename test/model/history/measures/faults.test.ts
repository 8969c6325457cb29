import { describe, expect, it } from 'vitest';
import { collectFaults } from '../../../../src/model/history/measures/faults.ts';
import { fold, healed, injected, leadership, phase } from '../literals.ts';

describe('faults', () => {
  it('reports when each fault was injected and healed, and the evidence for both', () => {
    expect(fold([injected(1000), healed(2500.5)], collectFaults())).toEqual([
      {
        kind: 'kill',
        nodes: ['broker-1'],
        links: [],
        injectedAtMs: 1000,
        healedAtMs: 2500.5,
        evidence: { running: false },
        healingEvidence: { running: true },
      },
    ]);
  });

  it('matches a healing to the fault with the same nodes, or else to the later one', () => {
    const history = [injected(1000, ['broker-1']), injected(2000, ['broker-2']), healed(3000)];
    expect(fold(history, collectFaults()).map((fault) => fault.healedAtMs)).toEqual([null, 3000]);
    const named = [...history.slice(0, -1), healed(3000, 'kill', { nodes: ['broker-1'], links: [] })];
    expect(fold(named, collectFaults()).map((fault) => fault.healedAtMs)).toEqual([3000, null]);
  });

  it('counts the new leaders of each fault, also those that come before its effect is proved', () => {
    const history = [
      leadership(0, 1, 0, [1, 2, 3]),
      ...[phase(900, 'fault'), injected(1000), healed(2000)],
      ...[phase(2900, 'fault'), leadership(2950, 2, 1, [2, 3]), injected(3000), healed(4000)],
      leadership(4500, 2, 1, [1, 2, 3]),
    ];
    expect(fold(history, collectFaults()).map((fault) => fault.leaderChanges)).toEqual([0, 1]);
  });
});

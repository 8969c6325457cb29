import { describe, expect, test } from 'vitest';
import type { Claim, ClaimEvidence } from '../../../src/jobs/claims/claim.ts';
import { claims } from '../../../src/jobs/claims/claims.ts';
import { decideClaim, findMissingRuns } from '../../../src/jobs/claims/decide.ts';
import { claimsMd } from '../../../src/jobs/claims/page.ts';
import type { Result } from '../../../src/judge/formats/suite-json.ts';
import { checkExpectation } from '../../../src/judge/verdicts/expectations.ts';
import { loadAllExperiments } from '../../../src/runner/experiment/load.ts';
import { literalResult } from '../../judge/literal-results.ts';
import '../../with-extensions.ts';

const claim: Claim = {
  id: 'quick',
  says: 'It takes no longer than ten seconds.',
  evidence: [{ experiment: 'kill-leader', measure: 'produce.longestMs', atMost: 10_000 }],
};
const outages = (mode: Result['mode'], ...lengths: number[]) =>
  lengths.map((ms, index) => literalResult({ index, mode, n: index + 1 }, ms));
const verdict = (results: Result[], of = claim) => decideClaim(of, results).verdict;

describe('a claim', () => {
  test('is confirmed if all of five runs confirm it, and refuted if none does', () => {
    expect(verdict(outages('kraft', 8_000, 9_000, 9_100, 9_200, 10_000))).toBe('confirmed');
    expect(verdict(outages('kraft', 18_000, 19_000, 19_100, 19_200, 20_000))).toBe('refuted');
    expect(decideClaim(claim, outages('kraft', 8_000, 9_000, 9_100, 9_200, 10_001))).toMatchObject({
      verdict: 'mixed',
    });
  });

  test('is mixed if only one mode confirms it', () => {
    const both = [
      ...outages('kraft', 9, 9, 9, 9, 9),
      ...outages('zk', 20_000, 20_000, 20_000, 20_000, 20_000),
    ];
    expect(decideClaim(claim, both)).toMatchObject({
      verdict: 'mixed',
      reason: 'kraft 3.9.2 confirmed, zk 3.9.2 refuted',
    });
    const ofKraft: Claim = { ...claim, evidence: [{ ...claim.evidence[0]!, modes: ['kraft'] }] };
    expect(verdict(both, ofKraft)).toBe('confirmed');
  });

  test('is refuted by one refuted part, even if another part is inconclusive', () => {
    const parts: Claim = {
      ...claim,
      evidence: [...claim.evidence, { experiment: 'kill-leader', measure: 'safety.lost', atMost: 0 }],
    };
    const loses = (results: Result[]) =>
      results.map((each) => ({ ...each, run: { ...each.run!, safety: { ...each.run!.safety, lost: 1 } } }));
    const long = [20_000, 20_000, 20_000, 20_000, 20_000];
    expect(verdict(outages('kraft', ...long), parts)).toBe('refuted');
    expect(verdict(loses(outages('kraft', 9, 9, 9, 9, 9)), parts)).toBe('refuted');
    const unknown = (results: Result[]) =>
      results.map((each) => ({
        ...each,
        run: { ...each.run!, safety: { ...each.run!.safety, lost: null } },
      }));
    const few = [...unknown(outages('kraft', ...long.slice(1))), ...outages('kraft', 20_000)];
    expect(verdict(few, parts)).toBe('refuted');
    expect(verdict([...unknown(outages('kraft', 9, 9, 9, 9)), ...outages('kraft', 9)], parts)).toBe(
      'inconclusive',
    );
  });

  test('is inconclusive with fewer runs, in any mode', () => {
    expect(decideClaim(claim, outages('kraft', 1, 2, 3, 4))).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringMatching(/4 .* 5/),
    });
    expect(verdict([...outages('kraft', 1, 2, 3, 4, 5), ...outages('zk', 1)])).toBe('inconclusive');
    expect(decideClaim(claim, [])).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('kill-leader'),
    });
  });

  test('is decided by the versions with enough runs', () => {
    const ofOther = (results: Result[]) => results.map((each) => ({ ...each, kafkaVersion: '4.3.1' }));
    const enough = outages('kraft', 1, 2, 3, 4, 5);
    const few = decideClaim(claim, [...enough, ...ofOther(outages('kraft', 20_000))]);
    expect(few).toMatchObject({ verdict: 'confirmed', findings: [{}, { verdict: 'inconclusive' }] });
    const long = ofOther(outages('kraft', 20_000, 20_000, 20_000, 20_000, 20_000));
    const lossless = { experiment: 'kill-leader', measure: 'safety.lost', atLeast: 1 } as const;
    const parts: Claim = { ...claim, evidence: [...claim.evidence, lossless] };
    expect(verdict([...enough, ...ofOther(enough.slice(1))], parts)).toBe('refuted');
    expect(decideClaim(claim, [...enough, ...long])).toMatchObject({
      verdict: 'mixed',
      reason: 'kraft 3.9.2 confirmed, kraft 4.3.1 refuted',
    });
  });

  test('ignores runs that cannot measure outages as short as the bound', () => {
    const coarse = (results: Result[]) =>
      results.map((each) => {
        const produce = { ...each.run!.produce, thresholdMs: 25_000 };
        return { ...each, run: { ...each.run!, produce } };
      });
    const none = coarse(outages('kraft', 0, 0, 0, 0, 0));
    expect(decideClaim(claim, none)).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('kill-leader'),
    });
    expect(verdict([...none, ...outages('kraft', 1, 2, 3, 4, 5)])).toBe('confirmed');
    const long = coarse(outages('kraft', 30_000, 30_000, 30_000, 30_000, 30_000));
    expect(verdict(long)).toBe('refuted');
  });

  test('ignores runs in which the test machine stalled longer than the bound', () => {
    const blind = outages('kraft', 1, 2, 3, 4, 5).map((each) => {
      const produce = { ...each.run!.produce, longestMaskedMs: 10_001 };
      return { ...each, run: { ...each.run!, produce } };
    });
    expect(verdict(blind)).toBe('inconclusive');
    expect(verdict([...blind.slice(1), ...outages('kraft', 1, 2, 3, 4, 5)])).toBe('confirmed');
  });

  test('of a study counts only runs with its settings, and other claims ignore the runs of sweeps', () => {
    const set = ['broker:a=1'];
    const swept = outages('kraft', 1, 2, 3, 4, 5).map((result) => ({ ...result, set }));
    const ofStudy: Claim = {
      ...claim,
      evidence: [{ ...claim.evidence[0]!, at: { study: 'all-of-a', set } }],
    };
    expect(verdict(swept, ofStudy)).toBe('confirmed');
    expect(verdict(swept)).toBe('inconclusive');
    expect(verdict(outages('kraft', 1, 2, 3, 4, 5), ofStudy)).toBe('inconclusive');
    expect(claimsMd([decideClaim(ofStudy, swept)])).toContain('kill-leader at broker:a=1: produce.longestMs');
  });

  test('ignores combined nodes', () => {
    const decided = decideClaim(claim, [
      ...outages('kraft', 1, 2, 3, 4, 5),
      ...outages('kraft-combined', 99_999),
    ]);
    expect(decided).toMatchObject({ verdict: 'confirmed', findings: [{ mode: 'kraft' }] });
  });

  test('ignores inconclusive runs', () => {
    const undecided = outages('kraft', 1, 2, 3, 4, 5).map((result) => ({
      ...result,
      outcome: 'inconclusive' as const,
    }));
    expect(verdict(undecided)).toBe('inconclusive');
  });

  test('is refuted by a recovery that never happened', () => {
    const never = outages('kraft', 9, 9, 9, 9, 9).map((result) => ({
      ...result,
      run: { ...result.run!, recovery: { ...result.run!.recovery, electedMs: null } },
    }));
    const elected: Claim = {
      ...claim,
      evidence: [{ experiment: 'kill-leader', measure: 'recovery.electedMs', atMost: 10_000 }],
    };
    expect(verdict(never, elected)).toBe('refuted');
    expect(claimsMd([decideClaim(elected, never)])).toMatch(/kraft 3\.9\.2: \D+ 0 \D+ 5 /);
  });

  test('needs runs for all of its evidence', () => {
    const two: Claim = {
      ...claim,
      evidence: [...claim.evidence, { experiment: 'none', measure: 'safety.lost', atMost: 0 }],
    };
    expect(decideClaim(two, outages('kraft', 9, 9, 9, 9, 9))).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringMatching(/ none$/),
    });
  });

  test('is not refuted by runs under conditions that its author may not have meant', () => {
    const open = 'the runs contradict the claim, but they tested only clusters with few partitions';
    const ofModes: Claim = {
      ...claim,
      evidence: [
        { ...claim.evidence[0]!, modes: ['zk'], open },
        { ...claim.evidence[0]!, modes: ['kraft'] },
      ],
    };
    const long = [20_000, 20_000, 20_000, 20_000, 20_000];
    const both = [...outages('zk', ...long), ...outages('kraft', ...long)];
    const decided = decideClaim(ofModes, both);
    expect(decided).toMatchObject({
      verdict: 'inconclusive',
      reason: `kraft 3.9.2 refuted; zk 3.9.2 ${open}`,
    });
    // More of the same runs would not help.
    expect(findMissingRuns([decided], '3.9.2').experiments).toEqual([]);
    const short = [9, 9, 9, 9, 9];
    expect(verdict([...outages('zk', ...short), ...outages('kraft', ...short)], ofModes)).toBe('confirmed');
  });

  test('can explain why it is undecidable', () => {
    const other: Claim = { ...claim, evidence: [], undecidable: 'not on one machine' };
    expect(claimsMd([decideClaim(other, [])])).toContain('inconclusive: not on one machine');
  });
});

describe('missing runs', () => {
  const outage: ClaimEvidence = { experiment: 'kill-leader', measure: 'produce.longestMs', atMost: 10_000 };
  const claimOf = (...evidence: ClaimEvidence[]): Claim => ({ id: 'quick', says: 'It is quick.', evidence });
  const runsIn = (mode: Result['mode'], count: number, kafkaVersion = '3.9.2') =>
    Array.from({ length: count }, (_, index) => ({
      ...literalResult({ index, mode, n: index + 1 }, 9_000),
      kafkaVersion,
    }));
  const missing = (of: Claim, results: Result[], experiment = 'kill-leader') => {
    const { isMissing } = findMissingRuns([decideClaim(of, results)], '3.9.2');
    const modes = ['zk', 'kraft'] as const;
    return modes.flatMap((mode) =>
      [1, 2, 3, 4, 5].filter((n) => isMissing(experiment, mode, n)).map((n) => `${mode} ${n}`),
    );
  };

  test('are five in each mode without any run', () => {
    expect(missing(claimOf(outage), [])).toHaveLength(10);
    expect(findMissingRuns([decideClaim(claimOf(outage), [])], '3.9.2').experiments).toEqual(['kill-leader']);
  });

  test('continue the numbering of existing runs', () => {
    expect(missing(claimOf(outage), [...runsIn('zk', 2), ...runsIn('kraft', 5)])).toEqual([
      'zk 3',
      'zk 4',
      'zk 5',
    ]);
  });

  test('exclude modes that do not count for the claim', () => {
    expect(missing(claimOf({ ...outage, modes: ['kraft'] }), runsIn('kraft', 4))).toEqual(['kraft 5']);
  });

  test('exclude combined nodes', () => {
    const { isMissing } = findMissingRuns([decideClaim(claimOf(outage), [])], '3.9.2');
    expect(isMissing('kill-leader', 'kraft-combined', 1)).toBe(false);
  });

  test('ignore existing runs of other versions', () => {
    expect(missing(claimOf({ ...outage, modes: ['kraft'] }), runsIn('kraft', 4, '4.3.1'))).toHaveLength(5);
  });

  test('exclude decided claims and other experiments', () => {
    const both = [...runsIn('zk', 5), ...runsIn('kraft', 5)];
    expect(missing(claimOf(outage), both)).toEqual([]);
    expect(findMissingRuns([decideClaim(claimOf(outage), both)], '3.9.2').experiments).toEqual([]);
    expect(missing(claimOf(outage), [], 'kill-follower')).toEqual([]);
  });

  test('name the study if a claim needs a sweep', () => {
    const at = { study: 'all-of-a', set: ['broker:a=1'] };
    const { experiments, studies, isMissing } = findMissingRuns(
      [decideClaim(claimOf({ ...outage, at }), [])],
      '3.9.2',
    );
    expect([experiments, studies]).toEqual([[], ['all-of-a']]);
    expect(isMissing('kill-leader', 'kraft', 1)).toBe(false);
  });
});

test('the table has the measurements with their intervals', () => {
  const md = claimsMd([decideClaim(claim, outages('kraft', 8_000, 9_000, 9_100, 9_200, 10_000))]);
  expect(md).toContain('1 confirmed.\n\nA verdict needs at least 5 runs');
  expect(md).toContain('kill-leader: produce.longestMs ≤ 10.0 s');
  expect(md).toContain('kraft 3.9.2: 9.1 s (8.0 to 10.0 s), confirmed by 5 of 5 runs');
});

describe("the project's claims", () => {
  test('have unique ids, and either evidence or a reason why there is none', () => {
    expect(new Set(claims.map(({ id }) => id)).size).toBe(claims.length);
    for (const { id, evidence, undecidable } of claims) {
      expect(evidence.length === 0, id).toBe(undecidable !== undefined);
    }
  });

  test('use existing experiments, modes and measures', async () => {
    const experiments = new Map((await loadAllExperiments()).map((each) => [each.name, each]));
    for (const { id, evidence } of claims) {
      for (const { experiment, modes = [], ...bound } of evidence) {
        const found = experiments.get(experiment);
        expect(found, `${id}: ${experiment}`).toBeDefined();
        for (const mode of modes) expect(found!.modes, `${id}: ${experiment}`).toContain(mode);
        checkExpectation({ name: id, ...bound });
      }
    }
  });
});

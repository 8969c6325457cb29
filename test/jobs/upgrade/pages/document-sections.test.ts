import { describe, expect, test } from 'vitest';
import { toBlocks } from '../../../../src/base/document/blocks.ts';
import type { Step } from '../../../../src/jobs/upgrade/checks/steps.ts';
import { writeFailureComparison } from '../../../../src/jobs/upgrade/pages/before-after.ts';
import { renderUpgradeMarkdown } from '../../../../src/jobs/upgrade/pages/document.ts';
import { writeApplications } from '../../../../src/jobs/upgrade/pages/impact.ts';
import { writeFaults } from '../../../../src/jobs/upgrade/pages/steps.ts';
import { listParagraphs, listTables } from '../../../base/document/read-blocks.ts';
import { evaluateRehearsal } from '../checks/evaluate-rehearsal.ts';
import { literalUpgrade, request } from '../checks/literal-upgrade.ts';

type Measured = Parameters<typeof writeApplications>[0][number]['measured'];

const step = (name: string, fromMs: number, toMs: number) => ({ name, fromMs, toMs }) as Step;
const steps = [step('copy of the metadata', 1_000, 2_000), step('test of the dual write', 2_000, 9_000)];
const fault = {
  kind: 'kill',
  nodes: ['controller-1'],
  links: [],
  injectedAtMs: 1_500,
  healedAtMs: 4_000,
  evidence: {},
  healingEvidence: null,
};

describe('injected faults', () => {
  test('have a target, a duration and the steps that they overlap', () => {
    const section = writeFaults([fault], steps);
    expect(listTables(section)[0]!.rows).toEqual([
      [
        'kill',
        'controller-1',
        '1.5 s',
        'after 2.5 s',
        'from the copy of the metadata to the test of the dual write',
      ],
    ]);
  });

  test('can hit links, and can stay unhealed', () => {
    const links = ['a->b', 'b->a'];
    const section = writeFaults(
      [{ ...fault, kind: 'cut', nodes: [], links, injectedAtMs: 3_000, healedAtMs: null }],
      steps,
    );
    expect(listTables(section)[0]!.rows).toEqual([
      ['cut', '2 links', '3.0 s', 'never', 'test of the dual write'],
    ]);
  });

  test('are left out if there were none', () => {
    expect(toBlocks(writeFaults([], steps))).toEqual([]);
  });
});

describe('applications', () => {
  const measured = {
    produce: {
      longestMs: 8_900,
      thresholdMs: 500,
      longestMaskedMs: 0,
      partitions: [],
      ok: 1_718,
      fail: 2,
      unknown: 1,
    },
    longestSendMs: 8_700,
    errors: { CLIENT_TIMEOUT: 2, UNANSWERED: 1 },
    safety: { lost: 3, duplicates: 1 },
  } as unknown as Measured;

  test('have a row each, with the version of their client', () => {
    const applications = ['java', 'java4'].map((client) => ({
      client,
      intervalMs: 100,
      acks: 'all' as const,
      measured,
    }));
    const section = writeApplications(applications, request);
    const rest = ['8.9 s', '8.7 s', '1,718', '2', '1', '3', '1', 'CLIENT_TIMEOUT 2, UNANSWERED 1'];
    expect(listParagraphs(section).join()).toContain('every 100 ms');
    expect(listTables(section)[0]!.rows).toEqual([
      ['Java client of Kafka 3.9.2', ...rest],
      ['Java client of Kafka 4.4.0', ...rest],
    ]);
  });

  test('distinguish no outage, an unknown and an ongoing one', () => {
    const rowWith = (longestMs: number | null, partitions: Measured['produce']['partitions'] = []) => {
      const safety = { lost: null, duplicates: null };
      const one = {
        ...measured,
        produce: { ...measured.produce, longestMs, partitions },
        longestSendMs: null,
        safety,
        errors: {},
      };
      const applications = [
        { client: 'kafkajs', intervalMs: 100, acks: 'all' as const, measured: one as Measured },
      ];
      return listTables(writeApplications(applications, request))[0]!.rows[0]!.slice(1);
    };
    const rest = ['1,718', '2', '1', 'unknown', 'unknown', 'none'];
    expect(rowWith(0)).toEqual(['none over 500 ms', 'unknown', ...rest]);
    expect(rowWith(null)).toEqual(['unknown', 'unknown', ...rest]);
    const ongoing = [{ windows: [{ ongoing: true }] }] as unknown as Measured['produce']['partitions'];
    expect(rowWith(30_000, ongoing)).toEqual(['≥ 30.0 s', 'unknown', ...rest]);
  });

  test('are left out if there were none', () => {
    const titles = (run: ReturnType<typeof literalUpgrade>) =>
      renderUpgradeMarkdown(evaluateRehearsal(request, run));
    const run = literalUpgrade();
    expect(titles(run)).not.toContain('Test clients');
    const applications = [{ client: 'java4', intervalMs: 100, acks: 'all' as const }];
    const workload = { ...run.workload, applications };
    expect(titles(literalUpgrade({ workload, clients: { java4: measured } }))).toContain('Test clients');
  });
});

describe('failures before and after', () => {
  const compared = {
    before: 'suite smoke, 8 runs',
    after: 'suite smoke, 8 runs',
    alarms: ['kill-leader kraft: "no acknowledged record is lost" failed in 4 of 4 runs'],
    counts: '1 worse, 0 better',
    remarks: ['a remark'],
  };

  test('have a row for each significant difference', () => {
    const row = ['kill-leader kraft', 'no writes', '9.2 s', '12.1 s', '+2.9 s', 'worse'];
    const section = writeFailureComparison({ ...compared, news: [row] });
    expect(listTables(section)[0]!.rows).toEqual([row]);
    expect(listParagraphs(section)).toContain('1 worse, 0 better.');
  });

  test('say that there is no significant difference', () => {
    const section = writeFailureComparison({ ...compared, news: [] });
    expect(listTables(section)).toEqual([]);
    expect(listParagraphs(section).join(' ')).toMatch(/No significant difference/);
  });

  test('begin with broken guarantees', () => {
    const section = writeFailureComparison({ ...compared, news: [] });
    expect(listParagraphs(section).slice(1, 3)).toEqual([
      ...compared.alarms,
      'No significant difference: 1 worse, 0 better.',
    ]);
  });
});

/** Runs of the example shop, with a service that behaves differently. */
import type { MeasuredService } from '../../../src/features/service/measure/schema.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { decideRun } from '../../../src/judge/verdicts/decide-run.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { addObjectives } from '../../../src/judge/verdicts/objectives/expectations.ts';
import { literalResult, literalResults } from '../../judge/literal-results.ts';
import { readReference } from '../../reports/team-nights.ts';

export const shopNight = readReference('teams/shop/red');

export function shopRun(name: string, service: Partial<MeasuredService> = {}, rate = 20): Run {
  const stored = shopNight.results.find(({ experiment }) => experiment === name)!.run!;
  return judgeShopRun({
    ...stored,
    workload: { ...stored.workload, service: { ...stored.workload.service!, rate } },
    service: { ...stored.service!, ...service },
  });
}

export function judgeShopRun(run: Run): Run {
  const guarantee = { name: 'at least once', measure: 'service.violations', equals: 0 } as const;
  return decideRun({ ...run, expectations: judgeExpectations(addObjectives([guarantee], run), run) });
}

export const stall = (ms: number): Partial<MeasuredService> => ({ silenceMs: ms, slowestMs: ms });
export const loss: Partial<MeasuredService> = { lost: 3, violations: 3, lostSent: { fromMs: 0, toMs: 100 } };

export const toNight = (...runs: Run[]): Results =>
  literalResults(
    runs.map((run, index) => ({
      ...literalResult(),
      index,
      experiment: run.experiment,
      outcome: run.outcome,
      run,
    })),
  );

export const onOneService = (runs: readonly Run[]): Results =>
  toNight(
    ...runs
      .map((run, i) => ({
        ...run,
        startedAt: new Date(i).toISOString(),
        service: { ...run.service!, earlierFailures: runs.slice(0, i).map(({ experiment }) => experiment) },
      }))
      .reverse(),
  );

import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { pageData, pageTradeoff } from '../../../src/reports/html/page-data.ts';
import { timeoutStudy } from '../../judge/analysis/tradeoff/literal-sweep.ts';
import { literalResult, literalResults, literalRun } from '../../judge/literal-results.ts';
import { readReference } from '../team-nights.ts';
import { night } from './night.ts';

describe('pageData', () => {
  let results: Results;
  beforeAll(async () => {
    results = await night();
  }, 60_000);

  it('stores a configuration once that many runs have', () => {
    expect(pageData(results).configs).toHaveLength(1);
  });

  it('stores a second base for very different configurations', () => {
    const [first] = results.results;
    const other = structuredClone(first!);
    other.run!.cluster.effectiveConfig = {
      'zookeeper-1': { tickTime: '2000' },
      'broker-1': { 'only.here': '1' },
    };
    const { configs, results: pageResults } = pageData({ ...results, results: [first!, other] });
    expect(configs).toHaveLength(2);
    expect(pageResults[1]!.config).toEqual({
      base: 1,
      nodes: { 'zookeeper-1': {}, 'broker-1': { 'only.here': '1', tickTime: null } },
    });
  });

  it('has the reasons of a failed run with units, and separates them from its summary', () => {
    const name = 'the outage is short';
    const measure = 'produce.longestMs';
    const expectations = [{ name, measure, bound: '≤ 11000', measured: 14_200, outcome: 'failed' as const }];
    const failed = literalResult({ outcome: 'failed', run: literalRun({ outcome: 'failed', expectations }) });
    const data = pageData(literalResults([failed]));
    expect(data.results[0]!.reasons).toEqual([`${name}: measured 14.2 s, expected ≤ 11.0 s`]);
    expect(data.results[0]!.run!.view.summary.others[0]![0]).toBe('Fault');
  });

  it('has the reason why a run was not run', () => {
    const data = pageData(literalResults([literalResult({ outcome: 'not run', reason: 'no Docker' })]));
    expect(data.results[0]!.reasons).toEqual(['no Docker']);
  });
});

describe('pageTradeoff', () => {
  it('has the recommendation, the tables and the chart in two sizes as plain data', () => {
    const tradeoff = pageTradeoff(timeoutStudy())!;
    expect(tradeoff).toEqual(JSON.parse(JSON.stringify(tradeoff)));
    expect(tradeoff.trade.rows.map(([timeout]) => timeout)).toEqual(['18000', '6000', '12000', '15000']);
    expect(tradeoff.trade.styles).toEqual(['bold', 'plain', 'plain', 'plain']);
    expect(tradeoff.lines).toEqual([
      { file: 'server.properties of the brokers', lines: ['zookeeper.session.timeout.ms=18000'] },
    ]);
    const { wide, narrow } = tradeoff.charts!;
    expect(wide.attributes.viewBox).toBe('0 0 760 420');
    expect(narrow.attributes.viewBox).toBe('0 0 360 340');
    expect(tradeoff.details).toHaveLength(2);
    expect(tradeoff.heatMaps).toEqual([]);
  });

  it('has no chart if the sweep measured only outages or only false failovers', () => {
    expect(pageTradeoff(timeoutStudy({ steadiness: [] }))).toMatchObject({
      charts: null,
      details: [{ title: 'Outages with each setting' }],
    });
  });

  it('is undefined for results without a sweep', () => {
    expect(pageTradeoff(literalResults([literalResult()]))).toBeUndefined();
  });
});

it('links to the list of lost inputs only if that file exists', () => {
  const suite = readReference('tutorial');
  const findFile = (hasFile: boolean) =>
    pageData(suite, { hasFile: () => hasFile }).objectives!.causes[0]!.file;
  expect([findFile(true), findFile(false)]).toEqual([expect.any(String), undefined]);
});

it('has no such link in the example of the docs, which comes without its files', () => {
  const html = readFileSync('results/reference/tutorial/report.html', 'utf8');
  const { objectives } = JSON.parse(
    `${inflateRawSync(Buffer.from(/id="data">([^<]+)/.exec(html)![1]!, 'base64'))}`,
  );
  expect(objectives.causes[0]).not.toHaveProperty('file');
});

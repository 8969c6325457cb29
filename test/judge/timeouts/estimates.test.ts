import { describe, expect, test } from 'vitest';
import { readTeam } from '../../../src/jobs/recommend/read-team.ts';
import { adviseRun } from '../../../src/judge/diagnosis/advise-run.ts';
import { getValue } from '../../../src/judge/numbers/measures.ts';
import { advise, type Outage } from '../../../src/judge/timeouts/advise.ts';
import { listJudgedOutages } from '../../../src/judge/verdicts/objectives/limits.ts';
import type { Mode } from '../../../src/model/cluster/mode.ts';
import { execute } from '../../entry/commands/execute.ts';
import { readProofCommand } from '../../entry/commands/proof-command.ts';
import { adviceFolders, longestOutageMs, readDefaultOutagesMs } from '../../findings/sections/timeouts.ts';
import { readFolder } from '../../findings/stored-runs.ts';
import { soundTopicOptions, soundTopics } from './known-setup.ts';

const estimate = (flags: Parameters<typeof readTeam>[0]): Outage[] =>
  advise(readTeam(flags, { say: () => {} }).team, 0)[0]!.outages;

describe.each(adviceFolders)('%s', (folder) => {
  const results = readFolder(folder);
  const { set = [], mode, run, command = '' } = results[0]!;

  test('has the timeouts that are advised today, and passed', async () => {
    const options = command.match(/--(mode|client|max-outage|longest-pause) \S+/g)!.join(' ');
    // The runs test the advice for a team that already has their transaction timeout.
    const transactions = set.find((each) => each.includes('transaction.timeout.ms'))!;
    const { stdout } = await execute([
      'recommend',
      ...options.split(' '),
      ...soundTopicOptions,
      '--set',
      transactions,
    ]);
    const timeouts = readProofCommand(stdout).filter((word) => word.includes('.ms='));
    expect(timeouts.sort()).toEqual(set);
    expect(results.filter(({ outcome }) => outcome !== 'passed')).toEqual([]);
  });

  test('has no outage above its estimate', () => {
    const flags = { dir: [], set: [...set], mode: [mode as Mode], client: run!.objectives!.clients[0]! };
    expect(results.map(({ experiment }) => experiment)).toContain('broker-hangs');
    for (const { failure, currentMs } of estimate(flags)) {
      const runs = results.filter(({ experiment }) => failure.experiments.includes(experiment));
      for (const each of runs)
        expect(longestOutageMs(each.run!), each.experiment).toBeLessThanOrEqual(currentMs);
    }
  });
});

test.each(['java', 'librdkafka'])('with its defaults, %s has no outage above its estimate', (client) => {
  const outages = estimate({ dir: [], client, set: ['producer:transaction.timeout.ms=60000'] });
  // The only service for librdkafka has transactions, so it can always crash inside one.
  const checked = outages.filter(
    ({ failure }) => client === 'java' || !failure.experiments.includes('consumer-crashes'),
  );
  for (const { failure, currentMs } of checked)
    for (const name of failure.experiments)
      expect(Math.max(...readDefaultOutagesMs(client, name)), name).toBeLessThanOrEqual(currentMs);
});

test('no client or service of the stored night has an outage above its estimate', () => {
  const checked = new Set<string>();
  for (const { run, experiment } of readFolder('essentials')) {
    const { advice } = adviseRun({ ...run!, serviceSoftware: ['confluent-kafka-python'] })!;
    for (const { party, measure } of listJudgedOutages(run!)) {
      const { outages } = advice.find(({ situation }) =>
        situation.owners.includes(party === 'service' ? party : 'java'),
      )!;
      const estimates = outages.flatMap((each) =>
        each.failure.essentials.includes(experiment) ? each.currentMs : [],
      );
      if (estimates.length === 0) continue;
      checked.add(experiment);
      expect(getValue(run!, measure), `${experiment} ${measure}`).toBeLessThanOrEqual(Math.max(...estimates));
    }
  }
  expect(checked.size).toBe(7);
});

test("a transaction waits for the brokers' request timeout, and then for that of its producer", () => {
  const set = [
    'producer:request.timeout.ms=12000',
    'consumer:request.timeout.ms=12000',
    'producer:metadata.max.age.ms=5000',
  ];
  const outages = estimate({ dir: [], expect: 'exactly-once', set });
  expect(outages.find(({ failure }) => failure.id === 'transaction-hang')!.currentMs).toBeGreaterThan(
    30_000 + 10_000 + 12_000,
  );
});

describe('a transaction that waits twice for a silent broker', () => {
  const adviseFor = (transactionMs: number) => {
    const set = [
      'producer:request.timeout.ms=16500',
      'consumer:request.timeout.ms=16500',
      'broker:request.timeout.ms=10000',
      'producer:metadata.max.age.ms=5000',
      `producer:transaction.timeout.ms=${transactionMs}`,
    ];
    const { team } = readTeam({ dir: [], expect: 'exactly-once', set }, { say: () => {} });
    return advise(team, 55_000)[0]!;
  };
  const findHang = (transactionMs: number) =>
    adviseFor(transactionMs).outages.find(({ failure }) => failure.id === 'transaction-hang')!;

  test('is followed by a third wait if it expires', () => {
    expect(findHang(30_000).currentMs).toBe(findHang(50_000).currentMs + 16_500);
  });

  test('gets a timeout that outlasts both waits', () => {
    const { value } = adviseFor(30_000).changes.find(({ key }) => key === 'transaction.timeout.ms')!;
    expect(value).toBeGreaterThan(2 * 16_500);
  });

  test('may expire if only that keeps the crash of a consumer within the limit', () => {
    const { team } = readTeam(
      { dir: [], expect: 'exactly-once', longestPause: 2_000, set: soundTopics },
      { say: () => {} },
    );
    const missed = advise(team, 15_000)[0]!.outages.filter(({ advisedMs }) => advisedMs > 15_000);
    expect(missed.map(({ failure }) => failure.id)).toEqual(['transaction-hang']);
  });
});

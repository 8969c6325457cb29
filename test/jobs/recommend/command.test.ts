import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { recommend as command } from '../../../src/jobs/recommend/command.ts';
import type { recommendCommand } from '../../../src/jobs/recommend/definition.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import type { RequestOf } from '../../../src/session/options/command.ts';
import { terminalOf } from '../../entry/commands/quiet-terminal.ts';
import {
  at,
  pointOf,
  sweepOf,
  timeoutStudy,
  writeResults,
} from '../../judge/analysis/tradeoff/literal-sweep.ts';
import { literalResult, literalResults } from '../../judge/literal-results.ts';
import { parsedXml } from '../../reports/charts/xml.ts';

const recommend = (dir: string[], flags: Omit<RequestOf<typeof recommendCommand>, 'dir'>) =>
  command({ dir, ...flags }, terminalOf());

let folder: string;
let printed: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-recommend-'));
  printed = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += stripVTControlCharacters(String(text));
    return true;
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

/** A folder with these results. */
function written(results: Results, name = 'results'): string {
  const path = join(folder, name);
  writeResults(path, results);
  return path;
}

test.each(['broker-session-timeout', 'zookeeper-session-timeout'])(
  'finds the stored study %s, and says whose runs these are',
  async (name) => {
    expect(await recommend([name], {})).toBe(0);
    const text = printed.replaceAll('\n', ' ');
    expect(text).toMatch(/not measured on your machine: \d+ runs on Kafka \d/);
    expect(text).toContain(`sweep --study ${name}`);
  },
);

test("prefers the user's folder to a stored study of the same name", async () => {
  written(timeoutStudy(), 'broker-session-timeout');
  const before = process.cwd();
  process.chdir(folder);
  await recommend(['broker-session-timeout'], {}).finally(() => process.chdir(before));
  expect(printed).toContain(timeoutStudy().what);
  expect(printed).not.toContain('come with kafka-chaos');
});

test.each([[[]], [['missing']], [['replica-lag']]])(
  'lists the stored studies for the arguments %j',
  async (dir) => {
    await expect(recommend(dir, {})).rejects.toThrow(/these studies: broker-session-timeout, /);
  },
);

test('refuses results with a different load', async () => {
  const one = written(timeoutStudy(), 'one');
  const other = timeoutStudy();
  for (const { run } of other.results) {
    if (run === undefined) continue;
    Object.assign(run, { startedAt: '2026-11-25T10:15:00.000Z' });
    run.workload.partitions = 12;
  }
  await expect(recommend([one, written(other, 'other')], {})).rejects.toThrow(
    /they must come from the same sweep, with the same mode, Kafka version, load and nodes/,
  );
});

test('refuses runs whose probe gave up after another time, and says what to do', async () => {
  const one = written(timeoutStudy(), 'one');
  const other = timeoutStudy();
  for (const { run } of other.results) {
    if (run === undefined) continue;
    Object.assign(run, { startedAt: '2026-11-25T10:15:00.000Z' });
    run.workload.probeTimeoutMs = 30_000;
  }
  await expect(recommend([one, written(other, 'other')], {})).rejects.toThrow(
    /used different probe timeouts, .*; run the older sweep again$/,
  );
});

describe('a recommendation', () => {
  test('is printed below the trade-off, with the lines for the configuration file', async () => {
    expect(await recommend([written(timeoutStudy())], {})).toBe(0);
    expect(printed).toBe(`study zookeeper-session-timeout

   zookeeper.session.timeout.ms  outage  false failovers
→  18000                         15.5 s  0                recommended, default
●  6000                          5.5 s   2                valid trade-off
●  12000                         10.5 s  0.4              valid trade-off
●  15000                         13.0 s  0.2              valid trade-off

Recommended: zookeeper.session.timeout.ms=18000 (Kafka's default). It is the
only setting with no false failover. Its outage lasts 15.5 s (15.0 to 16.4 s).
Other settings have shorter outages: 6000 has an outage of 5.5 s and 2 false
failovers per round; 12000 has an outage of 10.5 s and 0.4 false failovers per
round; 15000 has an outage of 13.0 s and 0.2 false failovers per round. The best
choice depends on how long your brokers pause. To choose by the longest outage
that you accept, use "recommend --max-outage".
The recommended setting had no false failover in 5 rounds. Still, the
probability of a false failover in a round may be up to 45 % (95 % confidence).
A round is one run of each experiment in which no node dies.

server.properties of the brokers:
    zookeeper.session.timeout.ms=18000
`);
  });

  test.each([
    [14_000, 0.5, 12_000],
    [13_900, 0.2, 15_000],
    [6_000, 2, 6_000],
  ])('meets an outage of %i ms and %f false failovers', async (maxOutage, maxFalseFailovers, timeout) => {
    expect(await recommend([written(timeoutStudy())], { maxOutage, maxFalseFailovers })).toBe(0);
    expect(printed).toContain(`Recommended: zookeeper.session.timeout.ms=${timeout}.`);
    // A sweep does not know whether the team's topics allow a session below the default.
    expect(/^ {4}zookeeper\.session/m.test(printed)).toBe(Number(timeout) === 18_000);
  });

  test('is also written to files', async () => {
    const [file, svg] = [join(folder, 'trade.md'), join(folder, 'trade.svg')];
    await recommend([written(timeoutStudy())], { out: file, svg });
    const md = readFileSync(file, 'utf8');
    expect(md).toMatch(/^# study zookeeper-session-timeout\n\n## Outage vs. false failovers\n/);
    expect(md).toContain("| → | 18000 | 15.5 s (15.0 to 16.4 s) | 0 | 10 | recommended; Kafka's default |");
    const { texts } = parsedXml(readFileSync(svg, 'utf8').trim());
    expect(texts).toEqual(expect.arrayContaining(['18000', 'recommended', 'default']));
  });

  test('uses the results of all folders', async () => {
    const half = (timeouts: number[]) => {
      const { results, sweep } = timeoutStudy();
      return sweepOf(
        results.filter(({ set }) => timeouts.some((timeout) => set![0]!.endsWith(`=${timeout}`))),
        sweep!,
      );
    };
    const [one, two] = [written(half([6_000, 12_000]), 'one'), written(half([15_000, 18_000]), 'two')];
    expect(await recommend([one, two], {})).toBe(0);
    expect(printed.match(/^[→●]/gm)).toHaveLength(4);
  });
});

describe('nothing is recommended', () => {
  test('if no setting meets the limits: status 1, and the closest settings', async () => {
    expect(await recommend([written(timeoutStudy())], { maxOutage: 14_000, maxFalseFailovers: 0 })).toBe(1);
    expect(printed).toContain('Closest: 18000 (outage up to 16.4 s, no false failover)');
    expect(printed).not.toContain('server.properties');
  });

  test('if only one side was measured: status 2, and no chart', async () => {
    const svg = join(folder, 'trade.svg');
    expect(await recommend([written(timeoutStudy({ steadiness: [] }))], { svg })).toBe(2);
    expect(printed).toContain('No recommendation: the sweep measured only outages');
    expect(printed).toContain('was not written: the chart needs a setting');
    expect(existsSync(svg)).toBe(false);
  });

  test('if no run was conclusive: status 2', async () => {
    const dead = pointOf(at(6_000), [[5], [0]]).map((result) => ({
      ...result,
      ...({ outcome: 'not run', run: undefined, reason: 'broker-1 did not start' } as const),
    }));
    expect(await recommend([written(sweepOf(dead))], {})).toBe(2);
    expect(printed).toContain('6000: no conclusive run (2 not run): broker-1 did not start');
  });
});

describe('wrong usage', () => {
  const refusal = async (folders: string[], flags = {}) => {
    try {
      await recommend(folders, flags);
    } catch (error) {
      expect(error).toBeInstanceOf(UsageError);
      return (error as Error).message;
    }
    throw new Error('it was not refused');
  };

  test('a folder without a sweep', async () => {
    const plain = written(literalResults([literalResult()]));
    expect(await refusal([plain])).toBe(
      `${plain} does not contain the results of a sweep; run "npm run chaos -- sweep" first`,
    );
  });

  test('a pause for runs that do not say what each pause has cost', async () => {
    expect(await refusal([written(timeoutStudy())], { longestPause: 5_000 })).toMatch(
      /remove --longest-pause and --gc-log, or run a new sweep/,
    );
  });

  test('logs that the shell has expanded into arguments', async () => {
    const results = written(timeoutStudy());
    expect(await refusal([results, join(results, 'suite.json')], { gcLog: ['gc.log'] })).toMatch(
      /^--gc-log takes one path/,
    );
  });

  test('folders of different sweeps', async () => {
    const [one, two] = [written(timeoutStudy(), 'one'), written(timeoutStudy({ speed: ['cut'] }), 'two')];
    expect(await refusal([one, two])).toBe(
      `${one} and ${two}: these results cannot be compared; they must come from the same sweep, with the same mode, Kafka version, load and nodes`,
    );
  });

  test('the same sweep in two modes', async () => {
    const { results, sweep } = timeoutStudy();
    const kraft = sweepOf(
      results.map((result) => ({ ...result, mode: 'kraft' })),
      sweep!,
    );
    expect(await refusal([written(timeoutStudy(), 'zk'), written(kraft, 'kraft')])).toMatch(
      /they must come from the same sweep, with the same mode, Kafka version, load and nodes$/,
    );
  });

  test('a file that cannot be written', async () => {
    const file = join(folder, 'missing/trade.md');
    expect(await refusal([written(timeoutStudy())], { out: file })).toMatch(
      /^cannot write .*missing\/trade\.md/,
    );
  });
});

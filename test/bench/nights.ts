/**
 * What `run --since` and `trend` cost with 300 stored nights, each a copy of one real night:
 * `npm run bench -- since 3 [OTHER_CHECKOUT] [NIGHTS]`, and the same with `trend`.
 */

import { mkdirSync, mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serializeSuite } from '../../src/judge/formats/suite-json.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { type Comparison, measureInTurn } from './in-turn.ts';

const root = join(import.meta.dirname, '../..');
const allowed = { firstTrendSeconds: 30, seconds: 5, megabytes: 500 };

const isQuick = ({ own }: Comparison): boolean =>
  own.processorSeconds <= allowed.seconds && own.megabytes <= allowed.megabytes;

export async function benchSince(repeats: number, otherCheckout?: string, nights = 300): Promise<boolean> {
  using folder = writeNights(nights);
  const command = 'run --suite core --since . --dry-run';
  const measured = measureInTurn(command, command.split(' '), { repeats, otherCheckout, cwd: folder.path });
  console.log(`allowed: ${allowed.seconds} processor seconds and ${allowed.megabytes} MB`);
  return isQuick(measured);
}

export async function benchTrend(repeats: number, otherCheckout?: string, nights = 300): Promise<boolean> {
  using folder = writeNights(nights);
  const turns = { repeats, otherCheckout, cwd: folder.path };
  const prepare = (): void => rmSync(join(folder.path, 'trend.duckdb'), { force: true });
  const first = measureInTurn('the first trend', ['trend', './'], { ...turns, prepare });
  // An older version cannot open a database that this one has migrated.
  const later = measureInTurn('a later trend', ['trend', './'], { ...turns, otherCheckout: undefined });
  console.log(
    `allowed: ${allowed.firstTrendSeconds} processor seconds at first, then ${allowed.seconds} and ${allowed.megabytes} MB`,
  );
  return first.own.processorSeconds <= allowed.firstTrendSeconds && isQuick(later);
}

/** They were made without `--since`, so no stored baseline stands for the earlier ones. */
function writeNights(nights: number): { path: string } & Disposable {
  const temporary = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-nights-'));
  const folder = temporary.path;
  const { results, ...about } = readResults(join(root, 'results/reference/service-night'));
  console.log(`${nights} nights of ${results.length} runs`);
  for (let night = 0; night < nights; night++) {
    const delay = (time: string): string => new Date(Date.parse(time) + night * 86_400_000).toISOString();
    for (const { run, folder: own } of results) {
      const path = join(folder, `${night}`, own);
      mkdirSync(join(path, 'nodes'), { recursive: true });
      // The stored night is older than these numbers.
      const durations = Object.keys(run!.errors).map((name) => [name, run!.produce.longestMs]);
      const copy = {
        ...run,
        startedAt: delay(run!.startedAt),
        errorDurationsMs: Object.fromEntries(durations),
      };
      writeFileSync(join(path, 'run.json'), JSON.stringify(copy));
      for (const { name } of run!.cluster.nodes) writeFileSync(join(path, 'nodes', `${name}.log`), '');
    }
    const head = {
      ...about,
      isGated: false,
      startedAt: delay(about.startedAt),
      kafkaVersion: '',
      planned: [],
    };
    writeFileSync(join(folder, `${night}`, 'suite.json'), serializeSuite(head, results));
  }
  return temporary;
}

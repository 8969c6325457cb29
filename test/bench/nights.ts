/**
 * What `run --since` and `trend` cost with 300 stored nights, each a copy of one real night:
 * `npm run bench -- nights 3 [OTHER_CHECKOUT] [NIGHTS]`.
 */

import { mkdirSync, mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serializeSuite } from '../../src/judge/formats/suite-json.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { measureInTurn } from './in-turn.ts';

const root = join(import.meta.dirname, '../..');
const allowed = { firstTrendSeconds: 30, seconds: 5, megabytes: 500 };

export async function benchNights(repeats: number, otherCheckout?: string, nights = 300): Promise<boolean> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-nights-'));
  writeNights(folder.path, nights);
  const turns = { repeats, otherCheckout, cwd: folder.path };
  const prepare = (): void => rmSync(join(folder.path, 'trend.duckdb'), { force: true });
  const since = measureInTurn(
    'run --since --dry-run',
    'run --suite core --since . --dry-run'.split(' '),
    turns,
  );
  const first = measureInTurn('the first trend', ['trend', './'], { ...turns, prepare });
  // The other checkout has filled the database last, and an older version cannot open a migrated one.
  const later = measureInTurn('a later trend', ['trend', './'], { ...turns, otherCheckout: undefined });
  console.log(
    `allowed: ${allowed.firstTrendSeconds} processor seconds for the first trend, and otherwise ${allowed.seconds} and ${allowed.megabytes} MB`,
  );
  return (
    first.own.processorSeconds <= allowed.firstTrendSeconds &&
    [since, later].every(
      ({ own }) => own.processorSeconds <= allowed.seconds && own.megabytes <= allowed.megabytes,
    )
  );
}

/** They were made without `--since`, so no stored baseline stands for the earlier ones. */
export function writeNights(folder: string, nights: number): void {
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
}

/**
 * `npm run test:versions [MODE…]`: boots the last patch of every minor release of Kafka, kills a leader, and
 * prints a table.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readResults } from '../src/judge/results/read-results.ts';
import { explainUnsupported, kafkaReleases, type Mode, modeNames } from '../src/model/cluster/mode.ts';

const root = join(import.meta.dirname, '..');
const named = process.argv.slice(2) as Mode[];
const modes: Mode[] = named.length > 0 ? named : ['zk', 'kraft'];

/** "✓ 8.7 s": the verdict, and how long writes were unavailable. */
function killLeader(version: string, mode: Mode): string {
  if (explainUnsupported(mode, version) !== undefined) return '–';
  const out = join(mkdtempSync(join(tmpdir(), 'kafka-chaos-versions-')), 'results');
  const command = ['src/cli.ts', 'run', 'kill-leader', '--mode', mode, '--kafka', version, '--out', out];
  const { stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  try {
    const { run, reason } = readResults(out).results.at(-1)!;
    if (run === undefined) return `✗ ${reason}`;
    const sign = run.expectations.every((each) => each.outcome === 'passed') ? '✓' : '✗';
    return `${sign} ${(run.produce!.longestMs! / 1000).toFixed(1)} s`;
  } catch {
    return `✗ ${stderr.trim().split('\n').at(-1)}`;
  }
}

const lines = [
  `| Kafka | ${modes.map((mode) => modeNames[mode]).join(' | ')} |`,
  `|---|${modes.map(() => '---|').join('')}`,
];
console.log(lines.join('\n'));
for (const version of kafkaReleases) {
  const line = `| ${version} | ${modes.map((mode) => killLeader(version, mode)).join(' | ')} |`;
  lines.push(line);
  console.log(line);
}
process.exit(lines.some((line) => line.includes('✗')) ? 1 : 0);

/** The time and memory of `init` for large clusters in which nearly everything is at risk. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { placeAtRandom, printBrokers, printTopics } from '../session/risks/files.ts';

const limits = { seconds: 5, megabytes: 1_000, lines: 60 };
const reportPeak = `data:text/javascript,process.on('exit', () => console.log(process.resourceUsage().maxRSS))`;
const cli = join(import.meta.dirname, '../../src/cli.ts');

export async function benchRisks(repeats: number): Promise<boolean> {
  let isGood = true;
  for (const partitions of [20, 50_000, 100_000, 200_000, 400_000]) {
    const cwd = mkdtempSync(join(tmpdir(), 'kafka-chaos-bench-'));
    writeFileSync(join(cwd, 'brokers.txt'), printBrokers('abc'.repeat(34).slice(0, 100)));
    writeFileSync(
      join(cwd, 'topics.txt'),
      printTopics(placeAtRandom(1, { topics: partitions / 20, partitions: 20, brokers: 100 })),
    );
    const runs = Array.from({ length: repeats }, () => measureInit(cwd)).sort(
      (a, b) => a.seconds - b.seconds,
    );
    const moved = JSON.parse(readFileSync(join(cwd, 'kafka-chaos/reassignment.json'), 'utf8')).partitions
      .length;
    rmSync(cwd, { recursive: true });
    const { seconds, megabytes, lines } = runs[Math.floor(repeats / 2)]!;
    console.log(
      `${partitions.toLocaleString('en')} partitions, ${moved.toLocaleString('en')} in the plan: ${seconds.toFixed(2)} s, ${megabytes.toFixed(0)} MB, ${lines} lines`,
    );
    if (partitions === 200_000)
      isGood =
        moved > partitions / 2 &&
        seconds <= limits.seconds &&
        megabytes <= limits.megabytes &&
        lines <= limits.lines;
  }
  return isGood;
}

function measureInit(cwd: string): typeof limits {
  rmSync(join(cwd, 'kafka-chaos.yaml'), { force: true });
  const args = [
    '--import',
    reportPeak,
    cli,
    'init',
    '--broker-config',
    'brokers.txt',
    '--topics',
    'topics.txt',
  ];
  const startMs = performance.now();
  const output = execFileSync(process.execPath, args, { cwd, encoding: 'utf8' }).trim().split('\n');
  const seconds = (performance.now() - startMs) / 1_000;
  return { seconds, megabytes: (Number(output.pop()) * 1_024) / 1e6, lines: output.length };
}

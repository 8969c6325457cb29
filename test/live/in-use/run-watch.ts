/** Runs the real command `watch` around a change. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Finding } from '../../../src/jobs/watch/evidence/finding.ts';
import type { Change } from './changes/change.ts';
import { getAddress, logins } from './cluster/layout.ts';

const checkout = process.env.KAFKA_CHAOS_TEST_CHECKOUT ?? join(import.meta.dirname, '../../..');
const cli = resolve(checkout, 'src/cli.ts');

/** The command of the watch. It waits until its standard input is closed. */
const command = ['sh', '-c', 'echo ready; read _ || true'];
const atMostMs = 180_000;

/**
 * The part of run.json that the tests read. It is not parsed with the schema, because another checkout may
 * have written it.
 */
export interface Run {
  decision?:
    | { verdict: string; reasons: string[]; checklist: { id?: string | undefined; passed: boolean | null }[] }
    | undefined;
  change: { findings: Finding[]; changed: string[] } | null;
  produce: { longestMs: number | null };
  otherTopics: {
    affected: { topic: string; outageMs?: number | undefined; offlineMs: number; refusedMs: number }[];
  } | null;
}

export interface Answer {
  status: number | null;
  /** Standard output and standard error, as they came. */
  output: string;
  /** For people: the line with the verdict, or else the last words of the watch. */
  firstLine: string;
  run: Run | undefined;
  history: string | undefined;
}

/**
 * @param folder gets output.txt and the results, also if `makeChange` throws
 * @param makeChange is called when the command of the watch runs; never, if the watch ends before
 */
export async function runWatch(
  { options = [], login = 'admin', verdict }: Change,
  folder: string,
  makeChange: () => Promise<unknown>,
): Promise<Answer> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const { mechanism, username, password } = logins[login];
  writeFileSync(
    join(folder, 'client.properties'),
    `security.protocol=SASL_PLAINTEXT
sasl.mechanism=${mechanism}
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${username}" password="${password}";
`,
  );
  const args = [
    ...['watch', getAddress(1), '--client-config', 'client.properties', '--out', 'results'],
    ...['--allow', 'ci-*', ...options],
    ...(options.includes('--recover-within') ? [] : ['--recover-within', '30s']),
    // On a busy machine, the default rate stays too low for a comparison with the independent client.
    ...(verdict === 'no change' ? [] : ['--rate', '30']),
    ...['--', ...command],
  ];
  const child = spawn(process.execPath, [cli, ...args], {
    cwd: folder,
    // With a folder of journals of its own, a watch does not clean up after the previous one.
    env: { ...process.env, XDG_STATE_HOME: join(folder, 'state'), FORCE_COLOR: '0' },
    timeout: atMostMs,
    killSignal: 'SIGKILL',
  });
  let [output, stdout] = ['', ''];
  const ready = Promise.withResolvers<boolean>();
  child.stderr.setEncoding('utf8').on('data', (text) => {
    output += text;
  });
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output += text;
    stdout += text;
    if (/^ready$/m.test(stdout)) ready.resolve(true);
  });
  child.stdin.on('error', () => {});
  child.on('exit', () => ready.resolve(false));
  const closed = once(child, 'close');
  try {
    if (await ready.promise) await makeChange();
  } finally {
    child.stdin.end();
    await closed;
    writeFileSync(
      join(folder, 'output.txt'),
      `$ kafka-chaos ${args.join(' ')}\n${output}\nexit status ${child.exitCode}\n`,
    );
  }
  const [runJson] = globSync('results/**/run.json', { cwd: folder });
  const [history] = globSync('results/**/history.ndjson.gz', { cwd: folder });
  const verdictLines = /^ *(?:Go|No-go|No change|Inconclusive) {2,}.*(?:\n {10,}.*)*/m.exec(stdout)?.[0];
  return {
    status: child.exitCode,
    output,
    firstLine: joinLines(verdictLines ?? output.slice(-300)),
    run: runJson === undefined ? undefined : JSON.parse(readFileSync(join(folder, runJson), 'utf8')),
    history: history && join(folder, history),
  };
}

const joinLines = (text: string) => text.replaceAll(/\s+/g, ' ').trim();

/** The longest outage of a topic according to the watch. Earlier versions have a number for each cause. */
export function getOutageMs(run: Pick<Run, 'otherTopics'> | undefined, topic: string): number {
  const found = run?.otherTopics?.affected.find((each) => each.topic === topic);
  return found === undefined ? 0 : (found.outageMs ?? Math.max(found.offlineMs, found.refusedMs));
}

/** Alert rules, evaluated by a real Prometheus while a broker dies. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { connectEngine } from '../../../src/drivers/docker/engine/engine.ts';
import { runOnce } from '../../../src/drivers/docker/run-once.ts';
import { findPrometheusImage } from '../../../src/features/alerts/run/prometheus-image.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { killContainer, listResources } from '../engine.ts';
import { moments } from '../moments.ts';
import { execute, resultsFolder, start } from '../program.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-alerts-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The broker is down for longer than Prometheus waits between two scrapes. */
const experiment = join(folder, 'broker-down.ts');
writeFileSync(
  experiment,
  `export default {
    name: 'broker-down', shows: 'A broker is down for 12 s.',
    method: [
      { do: 'inject', fault: 'kill', target: { leaderOf: 0 } }, { do: 'wait', durationMs: 12_000 }, { do: 'heal' },
    ],
    expectations: [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }],
  }`,
);

const writeRules = (name: string, rules: string) => {
  writeFileSync(join(folder, name), `groups:\n  - name: test\n    rules:\n${rules}`);
  return join(folder, name);
};

test('an alert fires when a broker dies, and an alert without its metric is named', async () => {
  const rules = writeRules(
    'rules.yml',
    `      - { alert: BrokerDown, expr: 'up{job="kafka"} == 0' }
      - { alert: Lasting, expr: 'up{job="kafka"} == 0', for: 10m }
      - { alert: Misspelt, expr: kafka_server_replicamanager_underreplicatedpartition > 0 }
`,
  );
  const out = resultsFolder();
  const args = ['run', experiment, '--mode', 'kraft-combined', '--no-retry', '--alerts', rules, '--out', out];
  const { stdout, stderr } = await execute(args);
  const { alerts } = readResults(out).results[0]!.run!;
  const states = Object.fromEntries(alerts!.rules.map(({ name, state }) => [name, state]));
  expect(states, stderr + stdout).toEqual({ BrokerDown: 'fired', Lasting: 'pending', Misspelt: 'no data' });
  expect(alerts!.rules.flatMap(({ missing }) => missing)).toEqual([
    expect.stringContaining('kafka_server_replicamanager_underreplicatedpartitions'),
  ]);
  expect(await listResources()).toEqual([]);
});

test('a run keeps its other results if Prometheus dies', async () => {
  const rules = writeRules('up.yml', "      - { alert: BrokerDown, expr: 'up == 0' }\n");
  const out = resultsFolder();
  const program = start(['run', experiment, '--mode', 'kraft-combined', '--alerts', rules, '--out', out]);
  await program.says(moments.probing);
  await killContainer(/-prometheus$/);
  const { stdout, stderr } = await program.ended;
  const { outcome, run } = readResults(out).results[0]!;
  expect({ outcome, alerts: run!.alerts }, stderr + stdout).toEqual({ outcome: 'passed', alerts: null });
  expect(run!.harness.notes.map(({ what }) => what).join()).toContain('Prometheus');
});

test('a rule that Prometheus refuses is refused before a cluster boots', async () => {
  const rules = writeRules('broken.yml', '      - { alert: Broken, expr: up > > 0 }\n');
  const { status, stderr } = await execute(['run', experiment, '--alerts', rules, '--out', resultsFolder()]);
  expect(status, stderr).toBe(64);
  expect(stderr).toMatch(/broken\.yml.*Broken/s);
});

test('the alerts in docs tell clusters apart, and stay silent about normal work', async () => {
  const docker = await connectEngine({ install: false, say: () => {} });
  const image = await findPrometheusImage(docker, () => {});
  const paths = ['docs/alerts/kafka.rules.yml', 'test/live/faults/kafka.rules.test.yml'];
  const files = paths.map((path) => ({ name: `/tests/${basename(path)}`, content: readFileSync(path) }));
  const command = ['promtool', 'test', 'rules', files[1]!.name];
  const { status, output } = await runOnce(docker, { image, command, files }, ({ status, lines }) => ({
    status,
    output: lines.join('\n'),
  }));
  expect(status, output).toBe(0);
});

interface Panel {
  type: string;
  title: string;
  targets?: { expr: string }[];
}

test('each query of the dashboard returns data, in the modes that it is for', async () => {
  const panels: Panel[] = JSON.parse(readFileSync('docs/alerts/kafka-dashboard.json', 'utf8')).panels;
  /** By the title of the row above the panel. */
  const queries: Record<string, string[]> = {};
  let row = '';
  for (const { type, title, targets = [] } of panels) {
    if (type === 'row') row = title;
    const expressions = targets.map(({ expr }) =>
      expr.replace('$__rate_interval', '1m').replaceAll('$cluster', '.*'),
    );
    queries[row] = [...(queries[row] ?? []), ...expressions];
  }
  const all = Object.values(queries).flat();
  // An alert with this condition is active as long as its query returns numbers.
  const rules = all.map((expr) => `      - ${JSON.stringify({ alert: expr, expr: `(${expr}) >= 0` })}\n`);
  const out = resultsFolder();
  const { stderr } = await execute([
    ...['run', 'none', '--mode', 'zk,kraft', '--no-retry', '--out', out],
    ...['--alerts', writeRules('dashboard.yml', rules.join(''))],
  ]);
  const withoutData = readResults(out).results.map(({ run }) =>
    run!.alerts!.rules.filter(({ active }) => active.length === 0).map(({ name }) => name),
  );
  expect(withoutData, stderr).toEqual([queries.KRaft, queries.ZooKeeper]);
});

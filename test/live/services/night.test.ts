/** The example shop lives through several failures. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { evaluate } from '../../../src/judge/verdicts/evaluate.ts';
import { listResources } from '../engine.ts';
import { resultsFolder } from '../program.ts';
import { copyShop, type Edit, expectExit } from './shop.ts';

const onInvalidOrder = (code: string): Edit => ['worker.py', 'logging.error("skipping', `${code}; $&`];
const onOrder = (code: string): Edit => ['worker.py', 'invoices.add(order)', `${code}; $&`];

async function runShop(edits: Edit[], experiments: string[], status: number) {
  const out = resultsFolder();
  const printed = await expectExit(
    (await copyShop(...edits)).chaos('run', ...experiments, '--out', out),
    status,
  );
  return { out, printed, ...readResults(out) };
}

test('a duplicate that comes during the next failure counts for the failure that caused it', async () => {
  const edits: Edit[] = [
    ['worker.py', ' primary key', ''],
    onOrder('invoices.last = order'),
    onInvalidOrder('threading.Timer(25, Invoices().add, [invoices.last]).start()'),
  ];
  const { out, results } = await runShop(edits, ['record-is-invalid', 'broker-hangs'], 1);
  expect(results).toMatchObject([
    { outcome: 'failed', run: { service: { duplicated: 1 } } },
    { outcome: 'passed', run: { service: { duplicated: 0, earlierFailures: ['record-is-invalid'] } } },
  ]);
  const again = await evaluate(join(out, results[0]!.folder, 'history.ndjson.gz'));
  expect(again.service).toEqual(results[0]!.run!.service);
});

test('a service that becomes slow is reported, and so is a loss that needs an earlier failure', async () => {
  const edits: Edit[] = [
    ['worker.py', 'class Invoices:', '$&\n    pause = 0'],
    ['worker.py', 'time.sleep(1)', '$&\n                if self.pause: return'],
    onOrder('time.sleep(invoices.pause)'),
    onInvalidOrder('invoices.pause = 0.1'),
  ];
  const night = await runShop(edits, ['record-is-invalid', 'store-is-away'], 1);
  expect(diagnose(night)).toMatchObject({
    slowdowns: [{ experiment: 'record-is-invalid' }],
    dependentMisses: [{ experiment: 'store-is-away', earlierFailures: ['record-is-invalid'] }],
  });
  expect(night.results[1]!.run!.service!.causes).toMatchObject([{ kind: 'swallowed-error' }]);
  expect(night.printed).toContain('run record-is-invalid store-is-away');
});

test('a service that stores 3 orders a second passes without a setting', async () => {
  const { results } = await runShop([onOrder('time.sleep(0.33)')], ['service-crashes', 'broker-hangs'], 0);
  expect(results.map(({ run }) => run!.workload.service!.rate)).toEqual([1, 1]);
});

test.each(['SIGINT', 'SIGKILL'] as const)(
  'after %s between two failures, nothing is left',
  async (signal) => {
    const running = (await copyShop()).chaos(
      'run',
      'record-is-invalid',
      'broker-hangs',
      '--out',
      resultsFolder(),
    );
    await running.says(/1 of 2/);
    expect((await listResources()).join()).toContain('project-worker');
    running.process.kill(signal);
    await running.ended;
    await expect.poll(listResources, { timeout: 60_000, interval: 1_000 }).toEqual([]);
  },
);

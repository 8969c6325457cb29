/** A worker that calls an API and sends mail, judged by what WireMock and Mailpit have recorded. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { MeasuredService } from '../../../src/features/service/measure/schema.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { resultsFolder } from '../program.ts';
import { copyExample, type Edit, expectExit } from './shop.ts';

const intact = { lost: 0, state: 'caught-up' };
const ignoresErrors: Edit = ['worker.py', 'time.sleep(1)', 'return'];

async function runExample(args: string[], status: number, ...edits: Edit[]) {
  const [example, out] = [await copyExample('calls-and-mail', ...edits), resultsFolder()];
  await expectExit(example.chaos('run', ...args, '--brokers', '1', '--no-retry', '--out', out), status);
  const services: MeasuredService[] = readResults(out).results.map(({ run }) => run!.service!);
  return { services, read: (file: string) => readFileSync(globSync(`${out}/**/${file}`)[0]!, 'utf8') };
}

test('the correct worker loses no call', async () => {
  const experiments = ['dependency-is-away', 'dependency-hangs', 'service-dies-before-commit'];
  const { services } = await runExample(experiments, 0);
  // Refused connections and lost responses are meant for the worker, and not for the output command.
  expect(services).toMatchObject(experiments.map(() => ({ ...intact, queries: { failed: 0 } })));
});

test('a worker that ignores a failed mail loses it, and no other', async () => {
  const { services, read } = await runExample(['store-is-away', '--config', 'mail.yaml'], 1, ignoresErrors);
  const { lost, causes } = services[0]!;
  expect(lost).toBeGreaterThan(0);
  expect(causes.map(({ kind }) => kind)).toEqual(['swallowed-error']);

  // A recorder that forgets would add losses that the worker has not logged.
  const log = read('service-worker.log');
  const rows = read('affected-inputs.tsv').split('\n');
  const ids = rows.filter((row) => /\blost\b/.test(row)).map((row) => /\b\d{15}\b/.exec(row)?.[0]);
  expect(ids).toHaveLength(lost!);
  expect(ids.filter((id) => !log.includes(`send_receipt failed for order ${id}`))).toEqual([]);
});

/** A service that creates a producer for each failed send. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { resultsFolder, start } from '../program.ts';
import { findFreePort } from '../real-world/kafka-process.ts';
import { expectExit } from './shop.ts';

const api = join(import.meta.dirname, 'leaky-api.cjs');

test.each(['producers', 'connections'])('a leak of %s is reported, and fails no run', async (resource) => {
  const [out, port] = [resultsFolder(), await findFreePort()];
  const running = start([
    ...['run', 'broker-crashes', '--mode', 'kraft-combined', '--kafka', '3.9.2', '--out', out],
    ...['--service-command', `"${process.execPath}" "${api}" ${port} ${resource}`],
    ...['--input', `http://127.0.0.1:${port}/orders`, '--output', 'orders', '--input-rate', '20'],
    ...['--expect', 'at-least-once', '--patience', '30s'],
  ]);
  await expectExit(running, 0);
  const night = readResults(out);
  expect(diagnose(night).leaks[0]).toMatchObject({
    resource,
    experiments: ['broker-crashes'],
    isSteady: false,
  });
  if (process.platform === 'linux') expect(night.results[0]!.run!.service!.growth!.memoryBytes).toBe(0);
});

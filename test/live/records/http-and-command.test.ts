/** The whole check of a service with a real HTTP server, whose store is a file that a real command prints. */
import { once } from 'node:events';
import { appendFileSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { checkService } from '../../../src/features/service/measure/index.ts';
import { startService } from '../../../src/features/service/run/service.ts';
import { startClock } from '../../../src/model/history/clock.ts';

type Handler = (response: ServerResponse, store: () => void) => unknown;

const accept: Handler = (response, store) => {
  store();
  response.writeHead(202).end();
};
const drop: Handler = (response) => response.end();

/**
 * `faulty` handles 23 requests, and `afterwards` the later ones. The file `fault` exists from then on, and
 * the file `outage` until the output command has removed it.
 */
async function judge(
  faulty: Handler,
  { input = 'http://API/orders', outputCommand = 'cat rows' } = {},
  afterwards = accept,
) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-store-'));
  const rows = join(folder.path, 'rows');
  let handlers: Handler[] | undefined;
  await using server = createServer(async (request, response) => {
    const body = await text(request);
    const handle = handlers === undefined ? accept : (handlers.pop() ?? afterwards);
    const { method, url, headers } = request;
    handle(response, () => appendFileSync(rows, `${method} ${url} ${headers['content-type']} ${body}\n`));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const checker = checkService();
  const { signal } = new AbortController();
  const scene = { cluster: {}, clock: startClock(), record: checker.add, signal };
  await using service = await startService(scene as never, {
    input: [input.replace('API', `127.0.0.1:${port}`)],
    outputCommand: `cd '${folder.path}' || exit; ${outputCommand}`,
    ...{ record: '{"id":"{id}"}', rate: 100 },
    ...{ instances: 1, expect: 'exactly-once', anyOrder: false, abortedInput: true, patienceMs: 4_000 },
  });
  for (const name of ['fault', 'outage']) writeFileSync(join(folder.path, name), '');
  handlers = Array(23).fill(faulty);
  await waitUntil(async () => handlers.length === 0, { atMostMs: 10_000 });
  await service.finish();
  return { ...checker.result()!, rows: readFileSync(rows, 'utf8') };
}

describe.concurrent('a service with an API and a store', () => {
  test('passes if it is correct, and the result says how exact its times are', async () => {
    const result = await judge(accept, { input: 'PUT http://API/orders/{id}' });
    expect(result).toMatchObject({ violations: 0, reordered: null, requests: { accepted: result.inputs } });
    expect(result.rows).toMatch(/^PUT \/orders\/(\d{15}) application\/json \{"id":"\1"\}/);
    expect(result.queries!.resolutionMs).toBeGreaterThanOrEqual(500);
  });

  test('loses the orders that it accepts and drops', async () => {
    expect(await judge(drop)).toMatchObject({ lost: 23, lostByKafka: 0, violations: 23 });
  });

  test.each<[string, Handler]>([
    ['refused', (response) => response.writeHead(503).end()],
    ['unanswered', (response) => response.destroy()],
  ])('does not lose %s requests', async (field, handler) => {
    expect(await judge(handler)).toMatchObject({ lost: 0, violations: 0, requests: { [field]: 23 } });
  });

  test('has duplicates, even if all results are printed in one line', async () => {
    const storeTwice: Handler = (response, store) => [store(), accept(response, store)];
    expect(await judge(storeTwice, { outputCommand: "tr -d '\\n' <rows" })).toMatchObject({ duplicated: 23 });
  });

  test('is stuck if one of its partitions stalls', async () => {
    let count = 0;
    const holdThird: Handler = (...request) => (count++ % 3 === 0 ? drop : accept)(...request);
    expect(await judge(holdThird, {}, holdThird)).toMatchObject({ state: 'stuck', lost: null });
  });

  test('is stuck if its API never recovers', async () => {
    const refuse: Handler = (response) => response.writeHead(500).end();
    const { state, requests } = await judge(refuse, {}, refuse);
    expect([state, requests!.longestMs > 3_000]).toEqual(['stuck', true]);
  });

  test('loses its earlier results if its store is emptied', async () => {
    const { lost, causes } = await judge(accept, {
      outputCommand: 'if rm outage; then : >rows; fi; cat rows',
    });
    expect(lost).toBeGreaterThan(100);
    expect(causes).toMatchObject([{ kind: 'results-deleted' }]);
  });

  test('is not blamed for one query that was cut short', async () => {
    const outputCommand = 'if rm outage; then head -3 rows; else cat rows; fi';
    expect(await judge(accept, { outputCommand })).toMatchObject({ violations: 0, queries: { failed: 1 } });
  });

  test.each([
    ['echo no connection >&2; exit 2', 'no connection'],
    ['tail -7 rows', 'last-per-key'],
    ['(cat before; yes other) | head -5000', '5,000'],
  ])('cannot be judged if the query turns into: %s', async (broken, message) => {
    const outputCommand = `if test -e fault; then ${broken}; else tee before <rows; fi`;
    await expect(judge(accept, { outputCommand })).rejects.toThrow(message);
  });
});

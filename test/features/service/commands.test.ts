/** Steps, input commands and output commands, with real processes. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test, vi } from 'vitest';
import { maskText } from '../../../src/base/secrets/mask-text.ts';
import { parseCommand } from '../../../src/features/service/command.ts';
import { prepareRenewal, runStep, type StepContext } from '../../../src/features/service/run/after-start.ts';
import { openCommandSender, openHttpSender } from '../../../src/features/service/run/input-sender.ts';
import { launchCommand } from '../../../src/features/service/run/launch-command.ts';
import { followOutputs } from '../../../src/features/service/run/outputs.ts';
import { trackPendingInputs } from '../../../src/features/service/run/pending-inputs.ts';
import { enterServices } from '../../../src/features/service/run/project/enter-service.ts';
import { createRecordFormat } from '../../../src/features/service/run/records.ts';
import { trackReturnedIds } from '../../../src/features/service/run/returned-ids.ts';
import { localReach } from '../../../src/features/service/run/service-control.ts';
import { enterProject } from '../../session/project/in-project.ts';

function createScene(changes: Partial<StepContext> = {}): StepContext {
  enterProject({});
  const { signal } = new AbortController();
  return {
    reach: localReach,
    variables: {},
    access: { bootstrapServers: [] },
    atMostMs: 9_000,
    say() {},
    signal,
    ...changes,
  };
}

test('a step is repeated until it prints a value, which later steps get and reports hide', async () => {
  const scene = createScene();
  await runStep('TOKEN=$(cat ready; echo s3cr3t-of-step > ready)', scene);
  await runStep('echo $TOKEN > seen', scene);
  expect(readFileSync('seen', 'utf8')).toBe('s3cr3t-of-step\n');
  expect(maskText('got s3cr3t-of-step')).not.toContain('s3cr3t');
});

test.each([
  ['echo no table >&2; exit 3', /within .* exited with status 3: no table/],
  ['echo waiting; sleep 60', /was still running: waiting/],
  ['./missing', /" exited with status 127: .*missing/],
])('the failure of "%s" quotes its output', async (step, message) => {
  await expect(runStep(step, createScene({ atMostMs: 900 }))).rejects.toThrow(message);
});

test('an interruption ends a step', async () => {
  const signal = AbortSignal.timeout(100);
  expect(await runStep('sleep 60', createScene({ signal })).catch((error) => error)).toBe(signal.reason);
});

test.each([
  ['"http://connect:8083/a?b" api:50051', 'http://127.0.0.1:9/a?b 127.0.0.1:9'],
  ['postgresql://me@db/shop', 'postgresql://me@127.0.0.1:9/shop'],
  [`'{"url": "http://registry:8081"}' -u me:1234`, '{"url": "http://registry:8081"} -u me:1234'],
  ['; cat <<END\n"url": "http://registry:8081"\nEND', '"url": "http://registry:8081"'],
])('only the addresses among the arguments %j lead to the copy', async (words, printed) => {
  const scene = createScene({ reach: { mapUrl: () => 'http://127.0.0.1:9/', enter: vi.fn() } });
  expect((await launchCommand(parseCommand(`echo ${words}`), scene, scene)).stdout.trim()).toBe(printed);
});

test('a command finds the present container of its service, which needs no shell', async () => {
  const container = { Id: 'old', State: 'exited' };
  const getContainer = () => ({ infoArchive: () => Promise.reject({ statusCode: 404 }) });
  const enter = enterServices({ listContainers: async () => [container], getContainer } as never, {
    name: 'p',
    services: {},
  });
  const command = { service: 'api', line: `/app "a 'b'" 'c|d'`, variables: {}, mayCreate: false };
  await expect(enter(command)).rejects.toThrow('api, which is not running');
  Object.assign(container, { Id: 'new', State: 'running' });
  expect((await enter(command)).slice(3)).toEqual(['new', '/app', "a 'b'", 'c|d']);
  expect(await enter({ ...command, line: 'a | b' })).toContain('sh');
});

test('an input command gets the record, and its failure leaves the outcome unknown', async () => {
  const format = createRecordFormat({ record: '{id}' }, ['in'], 1);
  const { send } = openCommandSender('grep {id}', format, createScene());
  const record = { ...format.create(1), partition: 0 };
  expect([await send(record, 1), await send(record, 2)]).toMatchObject([
    { outcome: 'ok' },
    { outcome: 'unknown' },
  ]);
});

test('a token is renewed after a 401, and the returned id is found in a row that was printed before', async () => {
  await using api = createServer(({ headers, url }, response) => {
    const isValid = headers.authorization === 'Bearer a&b' && url === '/?t=a%26b';
    response.writeHead(isValid ? 201 : 401, { location: '/orders/7' }).end();
  });
  await once(api.listen(0, '127.0.0.1'), 'listening');
  const scene = createScene({ variables: { TOKEN: 'expired' } });
  const recordHeaders = [`Authorization: Bearer \${TOKEN}`];
  const returned = trackReturnedIds('Location', vi.fn());
  const format = createRecordFormat({ ...scene, record: '{}', recordHeaders, returned }, ['in'], 1);
  const emit = vi.fn();
  const outputs = await followOutputs(
    {
      ...scene,
      format,
      emit,
      pending: trackPendingInputs(),
      clock: { now: () => 0 },
      late: { isEarlier: vi.fn() },
    } as never,
    { outputCommand: `printf '7\n17\n8|7\n'` },
  );
  await using _ = { [Symbol.asyncDispose]: outputs.stop };
  await outputs.reachEnd(5_000, scene.signal);
  const url = `http://127.0.0.1:${(api.address() as AddressInfo).port}/?t=\${TOKEN}`;
  const renew = prepareRenewal([`TOKEN=$(echo 'a&b')`], scene);
  const sender = openHttpSender({ method: 'POST', url }, format, scene, renew);
  const send = async () => (await sender.send({ ...format.create(3), partition: 0 }, 3)).outcome;
  expect(await send()).toBe('fail');
  await expect.poll(send, { timeout: 5_000 }).toBe('ok');
  await outputs.reachEnd(5_000, scene.signal);
  expect(emit.mock.calls.flatMap(([{ numbers = [] }]) => numbers)).toEqual([3]);
});

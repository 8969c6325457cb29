/** A store that shows nothing about the service must not let it pass. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { NoEffectError } from '../../../src/faults/fault.ts';
import { stopStore } from '../../../src/features/service/run/faults/store.ts';
import { launchCommand } from '../../../src/features/service/run/launch-command.ts';
import { passTime, simulate } from './simulation.ts';

vi.mock('../../../src/features/service/run/launch-command.ts');
vi.mock('../../../src/features/service/run/send-http.ts');
vi.mock('../../../src/kafka/requests/follow-topic.ts');
vi.mock('../../../src/kafka/requests/keyed-producer.ts', { spy: true });
vi.mock('../../../src/features/service/run/topics.ts', { spy: true });
vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number, value: unknown) => new Promise((resolve) => setTimeout(resolve, ms, value)),
}));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function stopAndStartStore(countAccepted: () => number) {
  const store = { pid: () => 7, end: async () => true, start() {} };
  const service = { store, countAccepted, isIdle: () => true, getBatchMs: () => 0 };
  const context = {
    service,
    cluster: { compose: {} },
    signal: new AbortController().signal,
  };
  const outage = await passTime(stopStore.inject(context as never, null, {}));
  await outage.undo();
  return await passTime(outage.awaitHealed());
}

test('an outage of the store counts only if the API accepts inputs meanwhile', async () => {
  let accepted = 0;
  expect(await stopAndStartStore(() => accepted++)).toEqual({ of: 'store', pid: 7 });
  const idle = stopAndStartStore(() => accepted);
  await expect(idle).rejects.toThrow(NoEffectError);
  await expect(idle).rejects.toThrow('no input is accepted without the store');
});

test('an output topic does not make up for an empty store', async () => {
  vi.mocked(launchCommand).mockResolvedValue({
    ending: { status: 0, signal: null },
    stdout: '',
    stderr: '',
  } as never);
  const started = simulate((input, { write }) => write(input), { outputCommand: 'true', patienceMs: 5_000 });
  await expect(started).rejects.toThrow(/^before any fault, the output command printed no id of an input/);
});

import { expect, test } from 'vitest';
import { idleProducers } from '../../../src/runner/steps/idle-producers.ts';

test('a client that cannot be idle keeps the run from passing', async () => {
  const events: unknown[] = [];
  const context = {
    participants: { setIdle() {} },
    libraries: { writers: ['kafkajs', 'java'] },
    emit: (event: unknown) => events.push(event),
  };
  await idleProducers.execute!({ do: 'idle-producers', durationMs: 1 }, context as never, {} as never);
  expect(events).toMatchObject([
    { kind: 'note', what: expect.stringMatching(/^kafkajs had nothing to write/) },
    { kind: 'trouble', what: expect.stringMatching(/^the client java cannot be idle/) },
  ]);
});

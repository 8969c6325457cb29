import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { librdkafka } from '../../../../src/kafka/clients/librdkafka.ts';
import { type ApplicationOptions, startWriter } from '../../../../src/runner/participants/application.ts';

test('a client gets its settings by the names of its library', async () => {
  const logFolder = mkdtempSync(join(tmpdir(), 'kafka-chaos-application-'));
  onTestFinished(() => rmSync(logFolder, { recursive: true }));
  const write = vi.fn(async () => ({ stop: async () => {} }));
  const settings = { producer: { 'request.timeout.ms': '5000' }, consumer: {} };
  const options = { library: { ...librdkafka, write }, settings, logFolder } as unknown as ApplicationOptions;
  const clock = { startedAt: new Date(), now: () => 0, at: () => 0 };
  await (await startWriter(clock, options)).stop();
  expect(write).toHaveBeenCalledWith(expect.objectContaining({ settings: { 'socket.timeout.ms': '5000' } }));
});

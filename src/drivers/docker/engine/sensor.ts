/** Reads the clock and the processors of the engine's machine. */
import { createInterface } from 'node:readline';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { readLinuxBootId } from '../../../base/process-owner.ts';
import type { EngineSensor } from '../../../model/cluster/abilities/surroundings.ts';
import { hostProgram } from '../links.ts';
import { startIn } from '../streams.ts';

/** @param server.container has the host program */
export async function startSensor(server: {
  container: Docker.Container;
  relay: unknown;
}): Promise<EngineSensor> {
  const { input, output } = await startIn(server.container, [hostProgram, 'machine']);
  input.once('close', () => output.end());
  const lines = createInterface({ input: output })[Symbol.asyncIterator]();
  const ownBootId = readLinuxBootId();
  return {
    everyMs: 250,
    async read() {
      if (input.writable) input.write('\n');
      const { value, done } = await lines.next();
      if (done) throw new EnvironmentError("the program that reads the engine's clock has exited");
      const { systemMs, monotonicMs, stat, bootId } = JSON.parse(value);
      const isThisMachine = bootId === ownBootId && server.relay === undefined;
      return { systemMs, monotonicMs, ...(!isThisMachine && { stat }) };
    },
    [Symbol.dispose]: () => void input.destroy(),
  };
}

/** Needs no container, but each request costs the engine tens of milliseconds. */
export const createApiSensor = (docker: Docker): EngineSensor => ({
  everyMs: 5_000,
  read: async () => ({ systemMs: Date.parse((await docker.info()).SystemTime) }),
  [Symbol.dispose]() {},
});

/** What the tests of `watch` share. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import type { Admin } from '../../../src/kafka/requests/admin.ts';
import { fetchMetadata } from '../../../src/kafka/requests/request.ts';
import { resultsFolder, start } from '../program.ts';
import { readRun } from './results.ts';

export const servers = ['localhost:29092', 'localhost:29093', 'localhost:29094'];

/** Its own folder of journals: a test that fails leaves nothing for the user's next command. */
export const stateEnv = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'kafka-chaos-state-')) };

export async function waitUntilInSync(admin: Admin, forMs = 1_000) {
  const isInSync = () =>
    admin.outOfSync(3).then(
      ({ length }) => length === 0,
      () => false,
    );
  expect(await waitUntil(isInSync, { atMostMs: 90_000, forMs, pollMs: 200 })).toBe(true);
}

export async function listWatchTopics({ connections }: Admin) {
  const { topics } = await connections.sendToAny((connection) => fetchMetadata(connection, null));
  return topics.map(({ name }) => name!).filter((name) => name.startsWith('kafka-chaos'));
}

/** Starts `watch` where no Docker engine answers. */
export function startWatch(args: string[], env: Record<string, string> = {}) {
  const out = resultsFolder();
  const running = start(['watch', servers[0]!, '--out', out, ...args], {
    ...stateEnv,
    DOCKER_HOST: 'tcp://127.0.0.1:1',
    ...env,
  });
  const ended = running.ended.then(({ status, stdout, stderr }) => {
    console.log(stdout || stderr);
    return {
      status,
      text: stdout.replaceAll(/\s+/g, ' '),
      said: stderr.replaceAll(/\s+/g, ' '),
      all: stderr + stdout,
    };
  });
  return { ...running, ended, out, run: () => readRun(out) };
}

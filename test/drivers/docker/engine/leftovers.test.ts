import type Docker from 'dockerode';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../../src/base/errors.ts';
import { removeClusterResources } from '../../../../src/drivers/docker/engine/leftovers.ts';

const refusal = (statusCode: number, message: string) => Object.assign(new Error(message), { statusCode });
const inProgress = () => refusal(409, '(HTTP code 409) removal of container c is already in progress');
const hasEndpoints = () => refusal(403, '(HTTP code 403) network n has active endpoints');
const inUse = () => refusal(409, '(HTTP code 409) remove v: volume is in use - [c]');
const gone = () => refusal(404, '(HTTP code 404) no such container');

/** An engine that answers removals with these errors, and then succeeds. */
function engine(answers: Record<string, (() => Error)[]>) {
  const removed: string[] = [];
  const get = (name: string) => ({
    async remove() {
      const answer = answers[name]?.shift();
      if (answer !== undefined) throw answer();
      removed.push(name);
    },
  });
  const docker = { getContainer: get, getNetwork: get, getVolume: get } as unknown as Docker;
  return { docker, removed };
}

const resources = { containers: ['c', 'd'], networks: ['n'], volumes: ['v'] };
const forever = (answer: () => Error) => Array.from({ length: 1_000 }, () => answer);

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

test('waits for resources that another process is removing', async () => {
  const { docker, removed } = engine({
    c: [inProgress, inProgress, gone],
    n: [hasEndpoints, hasEndpoints],
    v: [inUse],
  });
  const removal = removeClusterResources(docker, resources);
  await vi.runAllTimersAsync();
  await removal;
  expect(removed).toEqual(['d', 'n', 'v']);
});

test('removes everything else after a failure, and reports the reasons', async () => {
  const { docker, removed } = engine({
    c: [() => refusal(500, 'device or resource busy')],
    n: forever(hasEndpoints),
  });
  const removal = removeClusterResources(docker, resources);
  const error = expect(removal).rejects.toThrow(
    new EnvironmentError(
      'Docker could not remove everything: device or resource busy; (HTTP code 403) network n has active endpoints; run "npm run chaos -- clean" to remove the rest',
    ),
  );
  await vi.runAllTimersAsync();
  await error;
  expect(removed).toEqual(['d', 'v']);
});

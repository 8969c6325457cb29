import { afterEach, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../../src/base/errors.ts';
import { reachEngine } from '../../../../src/drivers/docker/engine/engine.ts';

afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['missing certificates', { DOCKER_HOST: 'tcp://localhost:1', DOCKER_CERT_PATH: '/no/such' }, /ENOENT/],
  ['an invalid address', { DOCKER_HOST: 'tcp://[' }, /should be something like tcp:/],
])('reports %s of DOCKER_HOST in one sentence', async (_, env, why) => {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  const error = await reachEngine().catch((error) => error);
  expect(error).toBeInstanceOf(EnvironmentError);
  expect(error.message).toMatch(/^cannot connect to Docker at tcp:.* \(set by DOCKER_HOST\): /);
  expect(error.message).toMatch(why);
});

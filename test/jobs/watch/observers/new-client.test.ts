import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { judgeNewClient } from '../../../../src/jobs/watch/evidence/simple-findings.ts';
import { readAccessAgain, tryNewClient } from '../../../../src/jobs/watch/observers/new-client.ts';
import type { WatchPlan } from '../../../../src/jobs/watch/plan.ts';
import { TokenError, TokenRefusedError } from '../../../../src/model/cluster/token-login.ts';
import { folder, write } from '../../../kafka/access/scene.ts';

test.each([
  [
    new TokenError('the login service is down'),
    'unknown',
    'a new client could not be tested, because the login service is down',
  ],
  [new TokenRefusedError('the secret is wrong'), 'broken', 'a new client cannot log in: the secret is wrong'],
])('a new client without a token: %s', async (error, state, text) => {
  const finding = judgeNewClient(
    await tryNewClient(() => Promise.reject(error), false, new AbortController().signal),
    false,
  );
  expect(finding).toEqual({ statement: 'new-clients', state, text });
});

describe('a client file that the change', () => {
  const tryWith = async (clientConfig: string) => {
    const plan = { clientConfig, cluster: { addresses: ['127.0.0.1:1'] } } as unknown as WatchPlan;
    const readAccess = () => readAccessAgain(plan, { bootstrapServers: [] });
    return judgeNewClient(await tryNewClient(readAccess, false, new AbortController().signal), false);
  };

  test('has made unusable proves nothing', async () => {
    const file = write('rotated.properties', 'security.protocol=SSL\nssl.truststore.location=gone.jks\n');
    expect(await tryWith(file)).toMatchObject({
      state: 'unknown',
      text: expect.stringContaining('there is no such file: gone.jks'),
    });
  });

  test('has removed is replaced by the known login', async () => {
    expect(await tryWith(join(folder, 'removed.properties'))).toMatchObject({
      reason: '127.0.0.1:1 does not respond',
    });
  });
});

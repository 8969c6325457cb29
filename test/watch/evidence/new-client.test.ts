import { expect, test } from 'vitest';
import { TokenError, TokenRefusedError } from '../../../src/cluster/token-login.ts';
import { tryNewClient } from '../../../src/watch/evidence/new-client.ts';

test.each([
  [
    new TokenError('the login service is down'),
    'unknown',
    'a new client could not be tested, because the login service is down',
  ],
  [new TokenRefusedError('the secret is wrong'), 'broken', 'a new client cannot log in: the secret is wrong'],
])('a new client without a token: %s', async (error, state, text) => {
  const finding = await tryNewClient(() => Promise.reject(error), false, new AbortController().signal);
  expect(finding).toEqual({ statement: 'new-clients', state, text });
});

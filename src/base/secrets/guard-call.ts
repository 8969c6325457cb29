import { rememberNamedSecrets } from './known-secrets.ts';
import { rememberSecrets } from './mask-data.ts';
import { maskText } from './mask-text.ts';

/**
 * Runs a call of the library. Its errors are masked, because the user's test runner prints them.
 * @param input the arguments that can contain secrets
 */
export async function guardCall<T>(input: unknown, call: () => Promise<T>): Promise<T> {
  // A program can change its environment between two calls.
  rememberNamedSecrets(process.env);
  rememberSecrets(input);
  try {
    return await call();
  } catch (error) {
    if (error instanceof Error && maskText(error.message) !== error.message) {
      error.stack = maskText(error.stack ?? '');
      error.message = maskText(error.message);
    }
    throw error;
  }
}

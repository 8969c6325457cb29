import { readTextFile } from '../../../base/text/read-text-file.ts';
import { TokenError } from '../../../model/cluster/token-login.ts';
import { parseToken, type TokenSource } from './token.ts';

/** Tokens from a file that another program keeps up to date, as Kubernetes does for a service account. */
export function fileSource(path: string): TokenSource {
  const name = `the token file ${path}`;
  const read = () => {
    try {
      return readTextFile(path);
    } catch {
      throw new TokenError(`${name} cannot be read`);
    }
  };
  return { name, fetchToken: async () => parseToken(read(), name) };
}

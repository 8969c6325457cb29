/** Tokens from a command of the user, for every provider that kafka-chaos does not know. */
import { text } from 'node:stream/consumers';
import { describeEnding, launch } from '../../../base/launch.ts';
import { TokenError } from '../../../model/cluster/token-login.ts';
import { parseToken, type TokenSource } from './token.ts';

/** Only kafka-chaos has this setting. */
export const commandSetting = 'sasl.oauthbearer.token.command';

/**
 * Messages have neither the command nor its output, because both can contain secrets.
 * @param cwd the working directory of the command
 */
export function commandSource(command: string, cwd: string): TokenSource {
  const name = `the command in ${commandSetting}`;
  return {
    name,
    async fetchToken(signal) {
      // In a process group of its own, it survives the first Ctrl-C, after which a watch goes on.
      const shell = launch(command, { cwd, group: 'independent', stdio: ['ignore', 'pipe', 'ignore'] });
      signal.addEventListener('abort', () => shell.signal('SIGKILL'));
      const [output, ending] = await Promise.all([text(shell.child.stdout!), shell.closed]);
      if (ending.status === 0) return parseToken(output, name);
      throw new TokenError(`${name} ${describeEnding(ending)} (to see why, run it in ${cwd})`);
    },
  };
}

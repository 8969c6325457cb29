/** Tokens from a command of the user, for every provider that kafka-chaos does not know. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { signalGroup } from '../../base/process-group.ts';
import { TokenError } from '../../cluster/token-login.ts';
import { parseToken, type TokenSource } from './token.ts';

/** Only kafka-chaos has this setting. */
export const commandSetting = 'sasl.oauthbearer.token.command';

/**
 * Messages have neither the command nor its output, because both can contain secrets.
 * @param folder the working directory of the command
 */
export function commandSource(command: string, folder: string): TokenSource {
  const name = `the command in ${commandSetting}`;
  return {
    name,
    async fetchToken(signal) {
      // In a process group of its own, it survives the first Ctrl-C, after which a watch goes on.
      const child = spawn(command, {
        shell: true,
        cwd: folder,
        detached: true,
        stdio: ['ignore', 'pipe', 'ignore'],
      });
      signal.addEventListener('abort', () => signalGroup(child, 'SIGKILL'));
      const [output, [status, ending]] = await Promise.all([text(child.stdout), once(child, 'close')]).catch(
        ({ code }: NodeJS.ErrnoException) => {
          throw new TokenError(`${name} cannot be started (${code})`);
        },
      );
      if (status === 0) return parseToken(output, name);
      const how = ending === null ? `exited with status ${status}` : `was terminated by ${ending}`;
      throw new TokenError(`${name} ${how} (to see why, run it in ${folder})`);
    },
  };
}

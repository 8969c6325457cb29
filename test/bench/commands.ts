/** What the commands without a cluster cost: `npm run bench -- commands 3 [OTHER_CHECKOUT]`. */

import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureInTurn } from './in-turn.ts';

const commands = [
  'list',
  'run kill-leader --dry-run',
  'run --suite core --dry-run',
  'recommend --max-outage 1m',
];
const allowedSeconds = 1;

export async function benchCommands(repeats: number, otherCheckout: string | undefined): Promise<boolean> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-bench-'));
  const turns = { repeats, otherCheckout, cwd: folder.path };
  const measured = commands.map((command) => measureInTurn(command, command.split(' '), turns));
  console.log(`allowed: ${allowedSeconds} processor second each`);
  return measured.every(({ own }) => own.processorSeconds <= allowedSeconds);
}

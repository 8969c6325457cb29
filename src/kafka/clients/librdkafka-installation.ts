/** Checks that librdkafka can be used. Its package gets the binary from an install script. */
import { join } from 'node:path';
import { formatCommand } from '../../base/format-command.ts';
import { runSync } from '../../base/launch.ts';
import { describeInstallCommand } from '../../base/program-name.ts';
import { findLibrdkafka, librdkafkaPackage } from './librdkafka-package.ts';

/** By the path of the package. Every planned run asks, and the answer needs a process. */
const problems = new Map<string, string | undefined>();

/** @returns the cause and the remedy, to follow the word "librdkafka"; undefined if it can be used */
export function findLibrdkafkaProblem(): string | undefined {
  const main = findLibrdkafka();
  if (main === undefined)
    return `needs a package: run "${describeInstallCommand(librdkafkaPackage, { hasInstallScript: true })}"`;
  if (!problems.has(main)) problems.set(main, explainLoadFailure(main));
  return problems.get(main);
}

const loadScript =
  'try { require(process.argv[1]); } catch (error) { console.log(error.message); process.exitCode = 1; }';

function explainLoadFailure(main: string): string | undefined {
  // A binary for another system can crash the process that loads it.
  const { status, signal, stdout, error } = runSync([process.execPath, '--eval', loadScript, main]);
  if (status === 0) return undefined;
  const message = stdout?.trim() || (error?.message ?? signal ?? `exit code ${status}`);
  if (message.startsWith('Cannot find module'))
    return `is incomplete (${message.split('\n')[0]}); remove ${librdkafkaPackage}, and install it again`;
  // Unlike "npm rebuild", this runs the script with every version and policy of npm.
  const repair = ['npm', '--prefix', join(main, '../..'), 'run', 'install', '--', '--update-binary'];
  return `${describeCause(message)}; run "${formatCommand(repair)}"`;
}

function describeCause(message: string): string {
  if (message.includes('Could not locate the bindings file'))
    return `has no binary, because the install script of ${librdkafkaPackage} did not run (npm 12 blocks such scripts by default)`;
  if (message.includes('NODE_MODULE_VERSION')) return 'was installed for another version of Node.js';
  return `cannot be loaded (${message.split('\n')[0]})`;
}

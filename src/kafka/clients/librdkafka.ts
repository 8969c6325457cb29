import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { UsageError } from '../../base/errors.ts';
import { formatCommand } from '../../base/format-command.ts';
import { runSync } from '../../base/launch.ts';
import { describeInstallCommand } from '../../base/program-name.ts';
import { librdkafka as described, librdkafkaHomonyms } from '../../model/cluster/libraries/librdkafka.ts';
import type { ClientLibrary, ClientRole, ClientSettings } from './library.ts';
import { explainOffsetReset } from './library-settings.ts';
import { findLibrdkafka, librdkafkaPackage, listLibrdkafkaSettings } from './librdkafka-package.ts';
import { programLibrary } from './program.ts';

const program = `./librdkafka-program${extname(import.meta.filename)}`;

const asProgram = programLibrary('librdkafka', fileURLToPath(new URL(program, import.meta.url)));

const isJavaClass = (value: string): boolean => value.startsWith('org.apache.kafka.');

function explainOverride(name: string, settings: ClientSettings): string | undefined {
  const value = settings[name] ?? '';
  if (isJavaClass(value)) return 'the value is a Java class';
  const isOn = /^(true|t|1)$/i.test(value);
  if (['enable.auto.commit', 'enable.auto.offset.store'].includes(name) && !isOn)
    return 'the test consumer relies on automatic commits';
  if (name === 'delivery.report.only.error' && isOn) return 'kafka-chaos must see every acknowledgement';
  if (name === 'log_level' && value !== '6') return 'kafka-chaos reads timeouts from the log';
  return explainOffsetReset(name, settings);
}

/** librdkafka refuses unknown settings and Java's classes, and files for Java clients have both. */
export function withKnownSettings<T extends { settings: ClientSettings }>(options: T, role: ClientRole): T {
  const known = listLibrdkafkaSettings(role);
  const own = Object.entries(options.settings).filter(
    ([name, value]) => known.has(name) && !isJavaClass(value),
  );
  return { ...options, settings: Object.fromEntries(own) };
}

export const librdkafka: ClientLibrary = {
  name: asProgram.name,
  settings: described.settings,
  homonyms: librdkafkaHomonyms,
  explainOverride,
  listSettings: listLibrdkafkaSettings,
  write: (options) => asProgram.write!(withKnownSettings(options, 'producer')),
  read: (options) => asProgram.read!(withKnownSettings(options, 'consumer')),
  timeoutInLog: /timed out: disconnect|Timed out \w+ in flight/,
  software: described.software!,
  summary:
    'librdkafka, the C library behind confluent-kafka-python, confluent-kafka-go and Confluent.Kafka for .NET',
  requireInstalled() {
    const problem = findLibrdkafkaProblem();
    if (problem !== undefined) throw new UsageError(`--client librdkafka ${problem}`);
  },
};

/** By the path of the package. Every planned run asks, and the answer needs a process. */
const problems = new Map<string, string | undefined>();

/**
 * The package gets its binary from an install script, which may not have run.
 * @returns the cause and the remedy, to follow the word "librdkafka"; undefined if it can be used
 */
function findLibrdkafkaProblem(): string | undefined {
  const main = findLibrdkafka();
  if (main === undefined)
    return `needs a package: run "${describeInstallCommand(librdkafkaPackage, { hasInstallScript: true })}"`;
  return problems.getOrInsertComputed(main, explainLoadFailure);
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

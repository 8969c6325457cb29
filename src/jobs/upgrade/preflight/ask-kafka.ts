/** Questions that only the jars of a Kafka version can answer. Each one starts a JVM. */

import { stringify } from 'dot-properties';
import { EnvironmentError } from '../../../base/errors.ts';
import type { KnownSettings } from '../../../kafka/setup/fit-setup.ts';
import type { Properties } from '../model/edit.ts';

export interface Release extends KnownSettings {
  /**
   * Runs Java with the jars of this version, and returns its output.
   * @param file the content of a file, whose path becomes the last argument
   */
  runJava(args: readonly string[], file?: string): Promise<string>;
}

export interface Releases {
  before: Release;
  /** The version on which an older cluster migrates. */
  bridge?: Release;
  after: Release;
}

/**
 * The storage tool validates a configuration as a broker does, and then reports the missing log directories.
 * @returns Kafka's first objection, or undefined if it has none
 * @throws EnvironmentError if the tool gives no answer
 */
export async function findRefusal(release: Release, settings: Properties): Promise<string | undefined> {
  const file = stringify(Object.entries(settings), { keySep: '=', lineWidth: null });
  const output = await release.runJava(['kafka.tools.StorageTool', 'info', '-c'], `${file}\n`);
  if (/^Found problem/m.test(output)) return undefined;
  const refusal = /^Exception in thread "main" \S+Exception: (?:requirement failed: )?(.+)/m.exec(
    output,
  )?.[1];
  if (refusal !== undefined) return refusal.replace(/[.\s]+$/, '');
  throw new EnvironmentError(
    `Kafka ${release.kafkaVersion} could not check the broker configuration: ${output.trim().slice(-300)}`,
  );
}

/** With `--dry-run`, Java looks for the class without running any of its code. */
export async function hasClass(release: Release, name: string): Promise<boolean> {
  return !(await release.runJava(['--dry-run', name])).includes(`ClassNotFoundException: ${name}`);
}

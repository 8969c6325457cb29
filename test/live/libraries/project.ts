/** The project of a team that has one of the services. */

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { formatCommand } from '../../../src/base/format-command.ts';
import { isOfCluster, type SettingChange } from '../../../src/judge/diagnosis/changes.ts';
import type { ServiceLibrary } from '../../../src/model/cluster/libraries/index.ts';
import { soundTopics } from '../../judge/timeouts/known-setup.ts';
import { root } from '../../suites/suites.ts';
import { writeComposeFile } from './compose.ts';
import { installService } from './install.ts';

export interface Project {
  library: ServiceLibrary;
  version?: string;
  program?: string;
  /**
   * Further packages, such as a framework: "group:name:version" for Maven, "name==version" for pip, and
   * "name@version" for npm and Go.
   */
  packages?: readonly string[];
  /** The arguments of the program. */
  args?: readonly string[];
  isInCompose?: boolean;
  /** Further services of its Compose file. */
  neighbours?: Record<string, object>;
  /** Names or files. */
  experiments: readonly string[];
  /** Further keys of the project file, such as `instances`, `record` or `kafka`. */
  keys?: Record<string, unknown>;
  changes?: readonly SettingChange[];
}

export const getProjectFolder = (name: string): string => join(root, 'results/live-tests/libraries', name);

/**
 * Replaces the folder with a new project.
 * @returns the arguments of kafka-chaos that run its experiments, and the folder of their results
 */
export async function prepareRun(folder: string, project: Project): Promise<{ args: string[]; out: string }> {
  rmSync(folder, { recursive: true, force: true });
  const [config, out] = [await writeProject(folder, project), join(folder, 'results')];
  // Each repetition with a fresh service would boot another cluster.
  return { args: ['run', ...project.experiments, '--no-retry', '--config', config, '--out', out], out };
}

/** @returns the path of the project file */
export async function writeProject(folder: string, project: Project): Promise<string> {
  const { library, version, program, packages, args = [], keys, changes = [] } = project;
  // Like settings in a team's own code, these are hidden from kafka-chaos.
  const variables = ['producer', 'consumer'].map((role) => {
    const pairs = changes.filter(({ target }) => target === role).map(formatPair);
    return `${role.toUpperCase()}_SETTINGS=${pairs.join(';')}`;
  });
  const set = changes.filter(isOfCluster).map((change) => `${change.target}:${formatPair(change)}`);
  const installed = await installService(library, version, program, packages);
  const command = `exec env ${formatCommand(variables)} ${installed} ${formatCommand(args)}`.trimEnd();
  mkdirSync(folder, { recursive: true });
  const content = {
    kafka: '3.9.2',
    mode: 'kraft-combined',
    ...(project.isInCompose
      ? await writeComposeFile(folder, command, project.neighbours, keys?.store === 'store')
      : { 'service-command': command }),
    // Its requests are those of the Java client. All other libraries have to be recognized.
    ...(library === 'spring' && { 'service-client': library }),
    input: 'orders',
    output: 'invoices',
    // A given rate saves the time in which the warm-up measures the service's capacity.
    'input-rate': 20,
    expect: 'at-least-once',
    'max-outage': '30s',
    'longest-pause': '2s',
    // A single broker has no room for three replicas.
    set: [...(keys?.brokers === 1 ? [] : soundTopics), ...set],
    ...keys,
  };
  const path = join(folder, 'kafka-chaos.yaml');
  writeFileSync(path, stringify(content, { lineWidth: 0 }));
  return path;
}

const formatPair = ({ name, value }: SettingChange): string => `${name}=${value}`;

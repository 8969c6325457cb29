/** What a run refuses before its cluster boots, although its plan is valid. */

import { UsageError } from '../../base/errors.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import { checkClientSettings } from '../../kafka/clients/check-settings.ts';
import { kafkajs } from '../../kafka/clients/kafkajs.ts';
import type { ClientLibrary } from '../../kafka/clients/library.ts';
import { hasSetting } from '../../kafka/clients/library-settings.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { Mode, Sizes } from '../../model/cluster/mode.ts';
import {
  type DocumentedSettings,
  hasKafkaSettings,
  rejectUnknownSettings,
  type Settings,
  type SettingsOwner,
} from '../../model/cluster/settings.ts';
import { createTopology, type Topology } from '../../model/cluster/topology.ts';
import { listDeclarations } from '../participants/index.ts';
import type { Experiment } from './experiment.ts';
import { refuseTokenlessClients } from './refuse-tokenless-clients.ts';

interface Request {
  experiment: Experiment;
  settings: Settings;
}

export interface ClusterFacts {
  kafkaVersion: string;
  /** Both only for a cluster that runs already. */
  topology?: Topology;
  access?: Access;
  /** @returns undefined if no image of this version is at hand */
  readSettings(kafkaVersion: string, of: SettingsOwner): Promise<DocumentedSettings | undefined>;
}

/**
 * @throws UsageError for a client that cannot take part, or a setting that Kafka or the clients do not have
 */
export async function refuseRun(
  run: Request & { mode: Mode; sizes: Sizes },
  facts: ClusterFacts,
): Promise<void> {
  const { experiment, settings } = run;
  const { kafkaVersion, access, topology = createTopology(run.mode, run.sizes) } = facts;
  if (access !== undefined) refuseTokenlessClients(experiment, access);
  await refuseUnknownClientSettings(facts, run);
  await refuseUnknownKeys(facts, run);
  if (facts.topology !== undefined) return;
  // The mistakes that need no image are found without waiting for one.
  rejectUnknownSettings(topology, settings, kafkaVersion, undefined);
  if (hasKafkaSettings(settings))
    rejectUnknownSettings(topology, settings, kafkaVersion, await facts.readSettings(kafkaVersion, 'nodes'));
}

/** The keys of `--set topic:…`, and those that a participant passes on to its clients. */
async function refuseUnknownKeys(facts: ClusterFacts, { experiment, settings }: Request): Promise<void> {
  const { kafkaVersion } = facts;
  const refuseUnknown = async (argument: string, of: SettingsOwner, name: string): Promise<void> => {
    const known = await facts.readSettings(kafkaVersion, of);
    if (known === undefined || known.has(name)) return;
    const problem = `--set ${argument}: Kafka ${kafkaVersion} has no ${of.replace(/s$/, '')} setting "${name}"`;
    throw new UsageError([problem, suggestNames(name, [...known.keys()])].filter(Boolean).join('; '));
  };
  // An existing cluster may have the settings of its vendor. It refuses an unknown one itself.
  for (const key of facts.topology === undefined ? Object.keys(settings.topic ?? {}) : [])
    await refuseUnknown(`topic:${key}`, 'topics', key);
  for (const { listClientSettings } of listDeclarations(experiment))
    for (const { argument, role, name } of listClientSettings?.(settings) ?? [])
      await refuseUnknown(argument, role, name);
}

const listSettingUsers = (experiment: Experiment): ClientLibrary[] => [
  ...new Set(listDeclarations(experiment).flatMap(({ libraries = [] }) => libraries)),
];

/** Leaves out the settings that a participant reads itself, whichever libraries the run has. */
function selectForLibraries({ experiment, settings }: Request): Settings {
  const taken = listDeclarations(experiment).flatMap(({ consumerSettings = [] }) => consumerSettings);
  const others = Object.entries(settings.consumer ?? {}).filter(([name]) => !taken.includes(name));
  return { ...settings, consumer: Object.fromEntries(others) };
}

/**
 * Most client libraries would ignore an unknown setting.
 * @throws UsageError if a client library is not installed, or none knows a setting
 */
export async function refuseUnknownClientSettings(facts: ClusterFacts, request: Request): Promise<void> {
  const settings = selectForLibraries(request);
  const { kafkaVersion } = facts;
  const libraries = listSettingUsers(request.experiment);
  for (const { requireInstalled } of libraries) requireInstalled?.();
  checkClientSettings(settings, libraries, kafkajs);
  for (const role of ['producer', 'consumer'] as const) {
    const does = role === 'producer' ? 'write' : 'read';
    const users = role === 'producer' ? libraries : [kafkajs, ...libraries];
    const others = users.filter((each) => each[does] !== undefined && each.javaVersion === undefined);
    const keys = Object.keys(settings[role] ?? {}).filter(
      (key) => !others.some((library) => hasSetting(library, role, key)),
    );
    if (keys.length === 0) continue;
    const versions = new Set(users.flatMap((each) => (each[does] && each.javaVersion?.(kafkaVersion)) ?? []));
    const known = await Promise.all(Array.from(versions, (version) => facts.readSettings(version, role)));
    const unknown = keys.find((key) => !known.some((documented) => documented?.has(key) ?? true));
    if (unknown !== undefined) {
      throw new UsageError(
        `--set ${role}:${unknown}: the Java ${role} of Kafka ${[...versions].join(' and ')} has no such setting`,
      );
    }
  }
}

/** Finds wrong settings of clients before anything boots. */

import { UsageError } from '../../base/errors.ts';
import { checkClientSettings } from '../../kafka/clients/check-settings.ts';
import { kafkajs } from '../../kafka/clients/kafkajs.ts';
import type { ClientLibrary } from '../../kafka/clients/library.ts';
import { hasSetting } from '../../kafka/clients/library-settings.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { listDeclarations } from '../participants/index.ts';
import type { Experiment } from './experiment.ts';

interface Request {
  experiment: Experiment;
  settings: Settings;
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
 * Checks what needs no Kafka image.
 * @throws UsageError if a client library is not installed, or none knows a setting
 */
export function refuseWrongClients(request: Request): void {
  const libraries = listSettingUsers(request.experiment);
  for (const { requireInstalled } of libraries) requireInstalled?.();
  checkClientSettings(selectForLibraries(request), libraries, kafkajs);
}

/**
 * Checks clients and their settings before anything boots, because most client libraries ignore unknown
 * settings.
 * @throws UsageError like `refuseWrongClients`, and if Kafka's Java clients do not know a setting
 */
export async function refuseUnknownClientSettings(
  driver: Pick<Driver, 'kafkaVersion' | 'readClientSettings'>,
  request: Request,
): Promise<void> {
  refuseWrongClients(request);
  const { experiment } = request;
  const settings = selectForLibraries(request);
  const { kafkaVersion } = driver;
  const libraries = listSettingUsers(experiment);
  for (const role of ['producer', 'consumer'] as const) {
    const does = role === 'producer' ? 'write' : 'read';
    const users = role === 'producer' ? libraries : [kafkajs, ...libraries];
    const others = users.filter((each) => each[does] !== undefined && each.javaVersion === undefined);
    const keys = Object.keys(settings[role] ?? {}).filter(
      (key) => !others.some((library) => hasSetting(library, role, key)),
    );
    if (keys.length === 0) continue;
    const versions = new Set(users.flatMap((each) => (each[does] && each.javaVersion?.(kafkaVersion)) ?? []));
    const known = await Promise.all(
      Array.from(versions, (version) => driver.readClientSettings(version, role)),
    );
    const unknown = keys.find((key) => !known.some((documented) => documented.has(key)));
    if (unknown !== undefined) {
      throw new UsageError(
        `--set ${role}:${unknown}: the Java ${role} of Kafka ${[...versions].join(' and ')} has no such setting`,
      );
    }
  }
}

/** Finds wrong settings of clients before anything boots. */

import { UsageError } from '../../base/errors.ts';
import { checkClientSettings } from '../../clients/check-settings.ts';
import { kafkajs } from '../../clients/kafkajs.ts';
import { hasSetting } from '../../clients/library-settings.ts';
import type { Driver } from '../../cluster/driver.ts';
import type { Settings } from '../../cluster/settings.ts';
import type { Experiment } from './experiment.ts';
import { listLibraries } from './workload.ts';

interface Request {
  experiment: Experiment;
  settings: Settings;
}

/**
 * Checks what needs no Kafka image.
 * @throws UsageError if a client library is not installed, or none knows a setting
 */
export function refuseWrongClients({ experiment, settings }: Request): void {
  const libraries = listLibraries(experiment.workload);
  for (const { requireInstalled } of libraries) requireInstalled?.();
  checkClientSettings(settings, libraries, kafkajs);
}

/**
 * Checks clients and their settings before anything boots, because most client libraries ignore unknown settings.
 * @throws UsageError like `refuseWrongClients`, and if Kafka's Java clients do not know a setting
 */
export async function refuseUnknownClientSettings(
  driver: Pick<Driver, 'kafkaVersion' | 'readClientSettings'>,
  request: Request,
): Promise<void> {
  refuseWrongClients(request);
  const { experiment, settings } = request;
  const { kafkaVersion } = driver;
  const libraries = listLibraries(experiment.workload);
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

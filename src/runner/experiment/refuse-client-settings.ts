/** Finds wrong settings of clients before anything boots. */

import { UsageError } from '../../base/errors.ts';
import { checkClientSettings } from '../../clients/check-settings.ts';
import { findLibrary } from '../../clients/index.ts';
import { kafkajs } from '../../clients/kafkajs.ts';
import type { ClientLibrary } from '../../clients/library.ts';
import { hasSetting } from '../../clients/library-settings.ts';
import { programLibrary } from '../../clients/program.ts';
import type { Driver } from '../../cluster/driver.ts';
import type { Settings } from '../../cluster/settings.ts';
import { findPipeline } from '../../pipelines/index.ts';
import type { Experiment } from './experiment.ts';
import { listLibraries, type Workload } from './workload.ts';

interface Request {
  experiment: Experiment;
  settings: Settings;
}

/** The libraries of the applications, and that of the pipeline. */
function listSettingUsers(workload: Workload): ClientLibrary[] {
  const { known, command } = workload.pipeline ?? {};
  const libraries = listLibraries(workload);
  if (known !== undefined) return [...new Set([...libraries, findLibrary(findPipeline(known))!])];
  if (command === undefined) return libraries;
  // Like a client program, the user's application decides itself which settings it uses.
  const { requireInstalled: _, ...application } = programLibrary('pipeline', command);
  return [...libraries, application];
}

/** The groups of a mirrored topic take `auto.offset.reset`, whichever libraries the run has. */
function selectForLibraries({ experiment, settings }: Request): Settings {
  const { 'auto.offset.reset': _, ...consumer } = settings.consumer ?? {};
  return experiment.workload.mirror === undefined ? settings : { ...settings, consumer };
}

/**
 * Checks what needs no Kafka image.
 * @throws UsageError if a client library is not installed, or none knows a setting
 */
export function refuseWrongClients(request: Request): void {
  const libraries = listSettingUsers(request.experiment.workload);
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
  const libraries = listSettingUsers(experiment.workload);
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

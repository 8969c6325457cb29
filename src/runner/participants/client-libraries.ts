/**
 * An application for each client library of the workload. It writes, and reads in a consumer group of its
 * own.
 */

import { UsageError } from '../../base/errors.ts';
import { allSettledOrThrow } from '../../base/promises.ts';
import { describeIgnored } from '../../kafka/clients/ignored-settings.ts';
import { findLibrary } from '../../kafka/clients/index.ts';
import { librdkafka } from '../../kafka/clients/librdkafka.ts';
import type { BuiltProgram } from '../../model/cluster/built-program.ts';
import {
  type Application,
  hasOwnGroup,
  isWriter,
  listIgnoredSettings,
  listLibraries,
  mergeClientSettings,
} from '../experiment/workload.ts';
import type { Scene } from '../loop/scene.ts';
import { type ApplicationOptions, startReader, startWriter } from './application.ts';
import { asReader, asWriter, type ParticipantKind } from './participant.ts';
import { trackServed } from './served.ts';
import { describeTarget, listPartitions, onTheWire } from './targets.ts';

export const clientLibraries: ParticipantKind<Map<string, BuiltProgram>> = {
  declare({ workload }) {
    const libraries = listLibraries(workload);
    // They run in a process of their own, which cannot use the tokens of kafka-chaos.
    const separate = libraries.find((each) => each === librdkafka || each.javaVersion !== undefined);
    return {
      describe: () =>
        workload.applications.map(
          (each) => `run a test client with ${each.client}, which ${describeTasks(each).join(' and ')}`,
        ),
      extraMs: 4_000 * libraries.length,
      libraries,
      refusals: {
        tokens:
          separate &&
          `the built-in client ${separate.name} cannot log in with tokens; use kafkajs or platformatic, or start your own service with --service-command`,
      },
    };
  },
  /** @returns the programs of the libraries that have to be built, by name */
  async prepare(workload, say, driver) {
    const programs = new Map<string, BuiltProgram>();
    for (const { name, javaClass } of listLibraries(workload))
      if (javaClass !== undefined) programs.set(name, await driver.provideProgram(javaClass, say));
    return programs;
  },
  async start(scene, join, programs) {
    const { workload } = scene.experiment;
    // A night names the ignored settings of the team's files once, before its first run.
    const { producer, consumer } = scene.settings;
    const isKnown = workload.isLight && Object.keys({ ...producer, ...consumer }).length === 0;
    for (const ignored of listIgnoredSettings(listLibraries(workload), workload, scene.settings))
      (isKnown ? scene.emitQuietly : scene.emit)({ kind: 'note', what: describeIgnored(ignored) });
    let isIdle = false;
    const setIdle = (value: boolean): void => {
      isIdle = value;
    };
    const starting = workload.applications.flatMap((application) => {
      const { record, isServed } = trackServed(scene, 'produce');
      const built = programs.get(application.client);
      const options = { ...describeApplication(scene, application), record, built, isIdle: () => isIdle };
      const write = async () =>
        join({ ...asWriter(await startWriter(scene.clock, options)), isServed, setIdle });
      const read = async () => {
        const group = await startReader(scene.clock, options);
        join({ ...asReader(group), controls: { clientGroups: [group] } });
      };
      return [isWriter(application) && write(), hasOwnGroup(application) && read()];
    });
    // All at once, because a group delays its first member for three seconds.
    await allSettledOrThrow(starting);
  },
};

function describeApplication(scene: Scene, application: Application): ApplicationOptions {
  const { cluster, experiment, group, logFolder, signal } = scene;
  const library = findLibrary(application)!;
  return {
    ...describeTarget(scene),
    ...application,
    ...findPlace(scene, application),
    cluster,
    library,
    logFolder,
    signal,
    // The Java client chooses partitions by the hash of a key, among all.
    ...(library.javaVersion !== undefined && { partitions: listPartitions(experiment.topic.partitions) }),
    groupOfRun: group,
    readUncommitted: experiment.workload.isolation === 'uncommitted',
    acks: onTheWire[application.acks],
  };
}

/** How an application connects, and its settings: both depend on its zone. */
function findPlace(
  scene: Scene,
  { zone, client }: Application,
): Pick<ApplicationOptions, 'access' | 'settings'> {
  const { clientAccess, zones } = scene.cluster;
  const settings = mergeClientSettings(scene.experiment.workload, scene.settings, client);
  if (zone === undefined) return { access: clientAccess, settings };
  const access = zones?.get(zone);
  if (access === undefined)
    throw new UsageError(`${client} cannot run in zone ${zone}: the cluster has no such zone`);
  return { access, settings: { ...settings, consumer: { ...settings.consumer, 'client.rack': zone } } };
}

function describeTasks(application: Application): string[] {
  const { intervalMs, acks, reads } = application;
  const { read } = findLibrary(application)!;
  return [
    ...(isWriter(application)
      ? [`sends a record to each partition every ${intervalMs} ms with acks=${acks}`]
      : []),
    ...(reads !== false && read !== undefined ? ['reads in a consumer group'] : []),
  ];
}

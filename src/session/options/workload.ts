/** Options that describe the clients. */

import { UsageError } from '../../base/errors.ts';
import type { AddedFlags } from '../../base/extension-types.ts';
import type { Say } from '../../base/say.ts';
import { findEndpoint } from '../../features/service/endpoint.ts';
import { loadRecord } from '../../features/service/run/experiment/service-record.ts';
import { fitToService } from '../../features/service/run/experiment/service-use.ts';
import { readServiceFlags } from '../../features/service/run/session/flags.ts';
import { hasRecords, isOwnService, readTeamService } from '../../features/service/run/session/suites.ts';
import {
  type ClientChoice,
  findLibrary,
  libraryNames,
  listInstalledLibraries,
  nameProgram,
} from '../../kafka/clients/index.ts';
import { defaultSizes } from '../../model/cluster/mode.ts';
import { replicateTopics } from '../../model/cluster/settings.ts';
import { isPath } from '../../runner/experiment/data-file.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import {
  fitToLimit,
  lightRates,
  type Workload,
  withApplications,
  workloadSchema,
} from '../../runner/experiment/workload.ts';
import { sessionExtensions } from '../installed.ts';
import type { TeamClients } from './client-config.ts';
import { readTeamClients } from './client-config.ts';
import type { FlagsOf } from './option.ts';
import type { setup, sizeOptions, WorkloadFlags } from './shared-options.ts';
import { oneOf } from './values.ts';

type SetupFlags = FlagsOf<typeof setup & typeof sizeOptions>;

interface OtherFlags {
  cluster?: string | undefined;
  parallel?: number | undefined;
  maxOutage?: number | undefined;
}

export type WorkloadOptions = WorkloadFlags & SetupFlags & AddedFlags & OtherFlags;

interface TeamWorkload extends Pick<TeamClients, 'notChecked'> {
  /** The names of the team's client libraries. */
  clients: string[];
  addWorkload(experiment: Experiment): Experiment;
}

/**
 * @param options.isWatched `watch` uses no Docker, and the service may be running already
 * @throws UsageError for what is no client library, is not installed, or is no record
 */
export async function readWorkloadFlags(
  flags: WorkloadOptions,
  say: Say = () => {},
  { isWatched = false } = {},
): Promise<TeamWorkload> {
  if (flags.serviceCommand !== undefined && (flags.parallel ?? 1) > 1) {
    throw new UsageError(
      'runs with --service-command cannot be parallel, because all copies of your service would use the same address; remove --parallel',
    );
  }
  // Without --client, a watch needs the client configuration only to log in.
  const {
    client,
    configure: configureClients,
    notChecked,
  } = readTeamClients(isWatched && flags.client === undefined ? {} : flags, say);
  const applications = readApplications(client).filter(
    (choice) => !isWatched || client !== 'all' || findLibrary(choice)!.javaVersion === undefined,
  );
  const { acks, intervalMs: probeIntervalMs, partitions } = flags;
  const service = readTeamService(flags);
  const serviceHealth = readHealthCheck(flags, { mayRunAlready: isWatched });
  const changeService = readServiceFlags({ ...flags, client }, { mayRunAlready: isWatched });
  if (flags.record !== undefined) await loadRecord(flags.record, flags);
  else if ((isWatched || flags.cluster !== undefined) && flags.input && !findEndpoint(flags.input))
    throw new UsageError(
      `every consumer of ${[flags.input].flat().join(', ')} will receive the test inputs, so they must be valid records of that topic; describe such a record with --record`,
    );
  const addClients = (experiment: Experiment): Experiment => ({
    ...experiment,
    // A cluster that runs already has its own settings, and so has a team.
    ...(isOwnService(service) &&
      (flags.cluster ?? flags.brokerConfig) === undefined && {
        settings: {
          ...experiment.settings,
          broker: { ...shapeNewTopics(flags, experiment), ...experiment.settings.broker },
        },
      }),
    topic: { ...experiment.topic, ...(partitions !== undefined && { partitions }) },
    workload: {
      ...configureClients(withApplications(fitToLimit(experiment.workload, flags.maxOutage), applications)),
      ...(probeIntervalMs !== undefined && { intervalMs: probeIntervalMs }),
      ...(acks !== undefined && { acks }),
      ...(serviceHealth !== undefined && { serviceHealth }),
      ...changeService(
        experiment.workload.service,
        experiment.workload.isLight ? lightRates.inputsPerSecond : undefined,
      ),
    },
  });
  const changes = await Array.fromAsync(sessionExtensions, ({ readFlags }) =>
    readFlags?.(flags, { say, isWatched }),
  );
  const addWorkload = (experiment: Experiment): Experiment =>
    fitToService(changes.reduce((changed, change) => change?.(changed) ?? changed, addClients(experiment)));
  return { addWorkload, clients: applications.map((each) => each.client), notChecked };
}

function readApplications(client: string | undefined): (ClientChoice & { intervalMs?: number })[] {
  const choices = client === 'all' ? listInstalled() : (client?.split(',').map(readClient) ?? []);
  const intervalMs = choices.length > fewClients ? { intervalMs: sharedIntervalMs } : {};
  return choices.map((choice) => ({ ...choice, ...intervalMs }));
}

/** The programs in these values of `--client`, and then all libraries. */
export const listPossibleClients = (values: readonly string[]): ClientChoice[] => [
  ...values.flatMap((value) => value.split(',').filter(isPath).map(chooseProgram)),
  ...libraryNames.map((client) => ({ client })),
];

const chooseProgram = (path: string): ClientChoice => ({ client: nameProgram(path), program: path });

/** More of them would overload a machine of two processors with 10 records a second for each partition. */
const fewClients = 2;

const sharedIntervalMs = 250;

const listInstalled = (): ClientChoice[] => listInstalledLibraries().map(({ name }) => ({ client: name }));

/** A name of `list clients`, or the path of a program; `java@b` runs in zone b. */
function readClient(text: string): ClientChoice & { zone?: string } {
  const [, name, zone] = /^([\w-]+)@(\w+)$/.exec(text) ?? [];
  if (name !== undefined) return { ...readClient(name), zone: zone! };
  const choice = isPath(text) ? chooseProgram(text) : { client: oneOf(libraryNames)(text, '--client') };
  findLibrary(choice)!.requireInstalled?.();
  return choice;
}

function readHealthCheck(flags: WorkloadFlags, { mayRunAlready = false } = {}): Workload['serviceHealth'] {
  const { serviceHealth } = flags;
  // If the records are checked, that part of the workload starts the service.
  const checksRecords =
    hasRecords(readTeamService(flags)) || (flags.output ?? flags.outputCommand) !== undefined;
  const command = checksRecords ? undefined : flags.serviceCommand;
  if (command === undefined && serviceHealth === undefined) return undefined;
  if (flags.compose !== undefined && !mayRunAlready)
    throw new UsageError(
      'a Compose project is judged by its records; replace --service-health with --input and --output',
    );
  if (flags.serviceCommand === undefined && !mayRunAlready)
    throw new UsageError(
      '--service-health requires --service-command with the command that starts your service',
    );
  if (serviceHealth === undefined) {
    throw new UsageError(
      '--service-command requires either --service-health with a URL such as http://127.0.0.1:3000/health, or --input',
    );
  }
  const workload = workloadSchema.safeParse({ serviceHealth: { command, health: serviceHealth } });
  if (workload.success) return workload.data.serviceHealth;
  throw new UsageError(`--service-health ${serviceHealth} is not a URL such as http://127.0.0.1:3000/health`);
}

/** The settings of brokers for the topics that a service creates automatically. */
function shapeNewTopics(flags: WorkloadOptions, { sizes }: Experiment): Record<string, string> {
  const brokers = flags.brokers ?? sizes.brokers ?? defaultSizes.brokers;
  const { 'min.insync.replicas': minIsr, ...replicas } = replicateTopics(brokers);
  const hasInnerTopics = findEndpoint(flags.input) || flags.inputCommand || flags.service?.includes(',');
  return {
    ...replicas,
    // The team's own topics would inherit it.
    ...(flags.topics === undefined && { 'min.insync.replicas': minIsr! }),
    // A fault of one broker could miss a single partition.
    ...(hasInnerTopics && { 'num.partitions': String(brokers) }),
  };
}

import type { Say } from '../../base/say.ts';
import {
  type ClientChoice,
  findLibrary,
  libraryNames,
  listInstalledLibraries,
  nameProgram,
} from '../../kafka/clients/index.ts';
import { isPath } from '../../runner/experiment/data-file.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { fitToLimit, withApplications } from '../../runner/experiment/workload.ts';
import { type Flags, sessionExtensions } from '../installed.ts';
import { readTeamClients, type TeamClients } from './client-config.ts';
import { oneOf } from './values.ts';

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
  flags: Flags,
  say: Say = () => {},
  { isWatched = false } = {},
): Promise<TeamWorkload> {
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
  const addClients = (experiment: Experiment): Experiment => ({
    ...experiment,
    topic: { ...experiment.topic, ...(partitions !== undefined && { partitions }) },
    workload: {
      ...configureClients(withApplications(fitToLimit(experiment.workload, flags.maxOutage), applications)),
      ...(probeIntervalMs !== undefined && { intervalMs: probeIntervalMs }),
      ...(acks !== undefined && { acks }),
    },
  });
  const changes = await Array.fromAsync(sessionExtensions, ({ readFlags }) =>
    readFlags?.({ ...flags, client }, { say, isWatched }),
  );
  const addWorkload = (experiment: Experiment): Experiment =>
    changes.reduce((changed, change) => change?.(changed) ?? changed, addClients(experiment));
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

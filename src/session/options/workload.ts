import type { Say } from '../../base/say.ts';
import { type ClientChoice, findLibrary, libraryNames } from '../../kafka/clients/index.ts';
import { parseClients } from '../../model/cluster/team-client.ts';
import { isPath } from '../../runner/experiment/data-file.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { fitToLimit, withApplications } from '../../runner/experiment/workload.ts';
import { type Flags, sessionExtensions } from '../installed.ts';
import { chooseClient, readTeamClients, type TeamClients } from './client-config.ts';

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
    applications: chosen,
    configure: configureClients,
    notChecked,
  } = readTeamClients(isWatched && flags.client === undefined ? {} : flags, say);
  for (const choice of chosen) findLibrary(choice)!.requireInstalled?.();
  const interval = chosen.length > fewClients ? { intervalMs: sharedIntervalMs } : {};
  const applications = chosen
    .map((choice) => ({ ...choice, ...interval }))
    .filter((choice) => !isWatched || client !== 'all' || findLibrary(choice)!.javaVersion === undefined);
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

/** The programs in these values of `--client`, and then all libraries. */
export const listPossibleClients = (values: readonly string[]): ClientChoice[] => [
  ...values.flatMap((value) =>
    parseClients(value)
      .map(({ library }) => library)
      .filter(isPath)
      .map(chooseClient),
  ),
  ...libraryNames.map((client) => ({ client })),
];

/** More of them would overload a machine of two processors with 10 records a second for each partition. */
const fewClients = 2;

const sharedIntervalMs = 250;

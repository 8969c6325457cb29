/** The clients that use the cluster during a run, as an experiment describes them. */

import { z } from 'zod';
import type { AddedWorkloads } from '../../base/extension-types.ts';
import { findIgnoredSettings, type IgnoredSettings } from '../../kafka/clients/ignored-settings.ts';
import { type ClientChoice, findLibrary, libraryNames } from '../../kafka/clients/index.ts';
import { kafkajs } from '../../kafka/clients/kafkajs.ts';
import type { ClientLibrary, ClientRole, ClientSettings } from '../../kafka/clients/library.ts';
import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { clientRoles } from '../../model/cluster/team-client.ts';
import { findNodes, type Topology } from '../../model/cluster/topology.ts';
import { thresholdIntervals } from '../../model/history/measures/windows.ts';
import { defaultProbeTimeoutMs } from '../../model/history/measures/workload.ts';
import { milliseconds } from './data-file.ts';

/** As in Kafka's producer. With "0", a record counts as acknowledged when the client has sent it. */
const acks = z.enum(['all', '1', '0']);
export type Acks = z.output<typeof acks>;

/** An application that uses a client library with its defaults, including its retries. */
const applicationSchema = z
  .strictObject({
    /** A name of `list clients`, or any name for `program`. */
    client: z.string().regex(/^[\w-]{1,40}$/, { error: 'expected letters, digits, _ or -' }),
    /** The path of a program that joins as a client library (docs/guides/clients.md). */
    program: z.string().min(1).optional(),
    /** How often the test client writes. */
    intervalMs: milliseconds.default(100),
    acks: acks.default('all'),
    /** By default, the library decides. */
    idempotent: z.boolean().optional(),
    /** The zone in which it runs. Consumers read from a replica there, if their library can. */
    zone: z.string().optional(),
    /** Whether the test client writes. Without that, it reads the records of the others. Default: true. */
    writes: z.boolean().optional(),
    /** Whether the test client reads, in a consumer group of its own. Default: true. */
    reads: z.boolean().optional(),
    /** Its own settings, which replace `clientSettings` of the workload. */
    clientSettings: z.record(z.string(), z.string()).optional(),
  })
  .refine(({ acks, idempotent }) => acks === 'all' || idempotent !== true, {
    error: 'an idempotent producer needs acks "all"',
  })
  .refine((choice) => findLibrary(choice) !== undefined, {
    error: ({ input }) => {
      const { client } = input as ClientChoice;
      return `there is no client "${client}"; the clients are ${libraryNames.join(', ')}`;
    },
  });
export type Application = z.output<typeof applicationSchema>;

/**
 * The probe uses at most this many partitions, the first ones, or one for each broker. With more, its
 * interval would become too long for short outages. Kafka spreads leaders evenly, so that every broker leads
 * some of them.
 */
const maxProbedPartitions = 30;

export const countProbedPartitions = (partitions: number, topology?: Topology): number =>
  Math.min(partitions, Math.max(maxProbedPartitions, topology ? findNodes(topology, 'broker').length : 0));

/** Of the producer that `transactions` starts. It also identifies the transaction coordinator. */
export const transactionalId = 'kafka-chaos';

/** `installRun` adds the fields of an extension. */
export const workloadFields = {
  /**
   * How often the probe sends to each partition. By default, the warm-up finds the shortest interval (at
   * least 20 ms) at which the cluster answers in time.
   */
  intervalMs: milliseconds.optional(),
  /** The `acks` setting of the probe. */
  acks: acks.default('all'),
  /**
   * After this time, the probe gives up an attempt and looks up the leader again. A longer timeout makes it
   * notice a new leader later, so runs with different values are not compared.
   */
  probeTimeoutMs: milliseconds.default(defaultProbeTimeoutMs),
  /** Whether a consumer group of kafkajs reads all records. Default: true. */
  consumer: z.boolean().optional(),
  /** The members of that group. `cut-consumer` cuts off the first one. Default: 1. */
  members: z.int().min(1).max(10).optional(),
  /** Test clients besides the probe, at most one for each library. */
  applications: z
    .array(applicationSchema)
    .refine((all) => new Set(all.map(({ client }) => client)).size === all.length, {
      error: 'a client library is listed twice',
    })
    .default([]),
  /**
   * Settings of all clients, as in `client.properties`, or with the prefix `producer.` or `consumer.`. Each
   * library takes those that it has.
   */
  clientSettings: z.record(z.string(), z.string()).optional(),
  /** Transactions with one record for each partition. Each `abortEvery`-th is aborted on purpose. */
  transactions: z
    .strictObject({
      intervalMs: milliseconds.default(200),
      abortEvery: z.int().min(2).default(4),
      /** Send all records of a transaction in one call of kafkajs, which loses some if a leader changes. */
      oneSend: z.boolean().default(false),
      /**
       * Version 2 sends the requests of KIP-890, and needs Kafka 4. By default, kafkajs runs the
       * transactions.
       */
      version: z.literal([1, 2]).optional(),
    })
    .optional(),
  /**
   * Gives the cluster a past, such as moved replicas and old records. Transactions, keyed writes and new
   * idempotent producers add to it in this interval. At the end, every replica must have all of it.
   */
  past: z
    .strictObject({
      intervalMs: milliseconds.default(500),
      /** Whether it has records that are nearly as old as the retention of the brokers allows. */
      oldRecords: z.boolean().default(true),
    })
    .optional(),
  /** Create, describe and delete a topic in this interval. */
  administer: z
    .strictObject({
      intervalMs: milliseconds.default(500),
      /** Send one request at a time, and wait up to 60 s for its response, as Kafka's tools do. */
      isSequential: z.boolean().optional(),
    })
    .optional(),
  /** Start a new client in this interval, which connects and requests the metadata of the topic. */
  newClients: z.strictObject({ intervalMs: milliseconds.default(1_000) }).optional(),
  /**
   * The workload of the essentials. To save CPU time, zones get no probes of their own, and the clients and
   * the service send less. All groups have the same coordinator.
   */
  isLight: z.boolean().optional(),
  /**
   * Records the brokers' request log, which explains more of the clients' delays. It costs the brokers CPU
   * time.
   */
  requestLog: z.boolean().optional(),
  /** Isolation level of the consumer and of the final read. */
  isolation: z.enum(['committed', 'uncommitted']).default('committed'),
};

export const workloadSchema = z.lazy(() =>
  z.strictObject(workloadFields as typeof workloadFields & Omit<AddedWorkloads, never>),
);
export type Workload = z.output<typeof workloadSchema>;

export const lightRates = { intervalMs: 400, inputsPerSecond: 20 };

export const lightWorkload = { intervalMs: lightRates.intervalMs, consumer: false, isLight: true };

/** Speeds up a light workload until it notices an outage of half the limit. */
export function fitToLimit(workload: Workload, maxOutageMs = Infinity): Workload {
  const intervalMs = Math.max(50, Math.floor(maxOutageMs / 2 / thresholdIntervals));
  return workload.isLight && intervalMs < lightRates.intervalMs ? { ...workload, intervalMs } : workload;
}

/** Adds an application for each library that has none yet. */
export function withApplications(
  workload: Workload,
  choices: readonly z.input<typeof applicationSchema>[],
): Workload {
  const has = new Set(workload.applications.map(({ client }) => client));
  const added = choices
    .filter(({ client }) => !has.has(client))
    .map((choice) =>
      applicationSchema.parse({ ...(workload.isLight && { intervalMs: workload.intervalMs }), ...choice }),
    );
  // kafkajs reads in the group of the run, which a light workload starts only on request.
  const needsGroup =
    workload.isLight && added.some(({ client, reads = true }) => client === kafkajs.name && reads);
  return {
    ...workload,
    ...(needsGroup && { consumer: true }),
    applications: [...workload.applications, ...added],
  };
}

export const isWriter = ({ writes = true, ...choice }: Application): boolean =>
  writes && findLibrary(choice)?.write !== undefined;

/** Whether the application reads in a consumer group of its own. The group of every run is over kafkajs. */
export function hasOwnGroup({ reads, ...choice }: Application): boolean {
  const library = findLibrary(choice);
  return reads !== false && library?.read !== undefined && library !== kafkajs;
}

type ConfiguredWorkload = Pick<Workload, 'clientSettings'> & Partial<Pick<Workload, 'applications'>>;

/**
 * The settings of the clients: those of `--set`, and below them those of the workload.
 * @param client the name of an application, which may have its own
 */
export function mergeClientSettings(
  { clientSettings, applications }: ConfiguredWorkload,
  settings: Settings,
  client?: string,
): Record<ClientRole, ClientSettings> {
  const own = applications?.find((each) => each.client === client)?.clientSettings;
  return splitByRole(own ?? clientSettings, settings);
}

/** The settings of the workload and of `--set` that have no effect on each library, in the roles it has. */
export function listIgnoredSettings(
  libraries: readonly ClientLibrary[],
  workload: ConfiguredWorkload,
  settings: Settings = {},
): IgnoredSettings[] {
  const typed = clientRoles.flatMap((role) =>
    Object.keys(settings[role] ?? {}).map((name) => `${role}.${name}`),
  );
  return libraries.flatMap((library) => {
    const own = workload.applications?.find(({ client }) => client === library.name);
    const names = [
      ...new Set([...Object.keys(own?.clientSettings ?? workload.clientSettings ?? {}), ...typed]),
    ]
      .filter((name) => own?.writes !== false || !name.startsWith('producer.'))
      .filter((name) => own?.reads !== false || !name.startsWith('consumer.'));
    return findIgnoredSettings(library, names, mergeClientSettings(workload, settings, library.name));
  });
}

/** The libraries of the applications. */
export const listLibraries = ({ applications }: Pick<Workload, 'applications'>): ClientLibrary[] =>
  applications.flatMap((choice) => findLibrary(choice) ?? []);

/** The libraries that write, and those that read in a group. */
export const nameLibraries = ({
  applications,
  consumer = true,
}: Workload): Record<'writers' | 'readers', string[]> => ({
  writers: applications.filter(isWriter).map(({ client }) => client),
  readers: [
    ...(consumer ? [kafkajs.name] : []),
    ...applications.filter(hasOwnGroup).map(({ client }) => client),
  ],
});

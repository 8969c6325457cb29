/**
 * The format of `run.json`, the result of one run. `npm run test:unit -- --update` generates
 * docs/run.schema.json from it.
 *
 * Times are milliseconds since the run began. null means never, or unknown.
 */

import { z } from 'zod';
import type { AddedResults } from '../../base/extension-types.ts';
import { gapSchema } from '../../base/gap.ts';
import { once } from '../../base/memoize.ts';
import { storedModes } from '../../model/cluster/mode.ts';
import { breakables } from '../../model/history/breakable.ts';
import { outcome, verdict } from '../../model/history/checkers/checker.ts';
import { client } from '../../model/history/measures/client.ts';
import { delays } from '../../model/history/measures/delays/schema.ts';
import { controllers } from '../../model/history/measures/elections.ts';
import { errorDurations } from '../../model/history/measures/error-durations.ts';
import { faultRecoveries } from '../../model/history/measures/fault-recoveries.ts';
import { partSchemas } from '../../model/history/measures/index.ts';
import { latencies } from '../../model/history/measures/latency.ts';
import { errorCounts } from '../../model/history/measures/outcomes.ts';
import { recovery } from '../../model/history/measures/recovery.ts';
import { healed, remarks } from '../../model/history/measures/run-events.ts';
import { count, findings, ms, msOrNull, newFindings } from '../../model/history/measures/schema.ts';
import { processorLoad, stallList } from '../../model/history/measures/stalls.ts';
import { wholeCluster } from '../../model/history/measures/whole-cluster/index.ts';
import { availability, window } from '../../model/history/measures/windows.ts';
import { type FactSchemas, listFactSchemas, listFeatureSchemas } from '../extensions/installed.ts';
import { doubt } from './doubt.ts';
import { explainedOutages, objectives, setup } from './objectives.ts';

const acks = z.enum(['all', '1', '0']);
const interval = (description: string) => z.number().positive().describe(`${description}, in ms`);

const timeoutsMs = z.record(z.string(), z.number());

const workload = z.object({
  intervalMs: interval('Interval at which the probe wrote to each partition'),
  plannedIntervalMs: interval(
    'Interval with which the probe began, before the warm-up adapted it',
  ).optional(),
  partitions: z.int().positive().describe('Number of partitions that the probe used'),
  topicPartitions: z.int().positive().optional().describe('Number of partitions of the test topic'),
  replicationFactor: z.int().positive().optional().describe('Replication factor of the test topic'),
  minIsr: z.int().positive().optional().describe('Effective min.insync.replicas of the test topic'),
  acks: acks.default('all').describe('The acks setting of the probe'),
  // Earlier versions waited as long as clients do, and did not store it.
  probeTimeoutMs: interval('Timeout of each attempt of the probe').default(30_000),
  applications: z
    .array(
      z.object({
        client: z.string().describe('The client library; its results are under this name in "clients"'),
        intervalMs: interval('Interval at which the test client wrote to each partition'),
        acks,
        idempotent: z
          .boolean()
          .optional()
          .describe("Whether the producer was idempotent; missing if the library's default was used"),
        program: z
          .string()
          .optional()
          .describe('The external program that wrote and read, if no built-in client was used'),
        clientSettings: z
          .record(z.string(), z.string())
          .optional()
          .describe('Its own settings, which replace those of the workload'),
        writes: z.boolean().optional().describe('false if the test client only consumed'),
        reads: z.boolean().optional().describe('true if the test client had its own consumer group'),
        isOrdered: z
          .boolean()
          .optional()
          .describe('false if the consumer group of the test client does not deliver records in order'),
      }),
    )
    .default([]),
  zones: z
    .object({
      names: z.array(z.string()),
      intervalMs: interval('Interval at which the clients in the zones wrote and read'),
    })
    .optional()
    .describe('The zones that had their own clients'),
  clientSettings: z
    .record(z.string(), z.string())
    .optional()
    .describe('Client settings, named as in the Java client or in the client library'),
  transactions: z
    .object({
      intervalMs: interval('Interval at which transactions were started'),
      abortEvery: z.int(),
      oneSend: z.boolean().default(false),
      version: z
        .int()
        .optional()
        .describe('Transaction protocol version: 2 for KIP-890; by default, the version that kafkajs uses'),
    })
    .optional(),
  administer: z
    .object({
      intervalMs: interval('Interval at which a topic was created and deleted to test admin requests'),
    })
    .optional(),
  newClients: z.object({ intervalMs: interval('Interval at which new clients connected') }).optional(),
  serviceHealth: z
    .object({
      command: z
        .string()
        .optional()
        .describe('The command that started the service; missing if it was already running'),
      health: z.string().describe('The URL of the health check'),
      intervalMs: interval('Interval of the health requests'),
    })
    .optional(),
  service: z
    .object({
      known: z.string().optional().describe('The name of a built-in service'),
      command: z.string().optional().describe("The command of the user's service, if kafka-chaos started it"),
      composeService: z.string().optional().describe('The service of a Compose project that the faults hit'),
      composeServices: z.array(z.string()).optional().describe('All services that were named, if several'),
      build: z
        .record(z.string(), z.string())
        .optional()
        .describe(
          'What identifies its code: the Git commit, and checksums of uncommitted changes and of its programs',
        ),
      instances: z.int().describe('Number of service instances that shared the work'),
      rate: z.number().describe('Input records per second'),
    })
    .optional(),
  consumer: z.boolean().optional().describe('false if the run had no kafkajs consumer group'),
  members: z
    .int()
    .positive()
    .optional()
    .describe('Number of members of the kafkajs consumer group; the default is 1'),
  isolation: z.enum(['committed', 'uncommitted']).default('committed'),
  requestLog: z.boolean().optional().describe("Whether the run recorded the brokers' request log"),
  timeouts: z
    .record(
      z.string(),
      z.object({
        writes: timeoutsMs,
        reads: timeoutsMs,
        areLogged: z.boolean().describe('Whether the library logs request timeouts'),
        names: z
          .record(z.string(), z.string())
          .optional()
          .describe(
            'The name of each setting in this client library, if it differs from the name in the Java client',
          ),
      }),
    )
    .optional()
    .describe('The timeouts of each client library, named as in the Java client'),
});

/** Changes when older readers would misread the file. */
export const runSchemaVersion = 'kafka-chaos/run/4';

/** @param added the fields of features and jobs */
export const createRunSchema = <Added extends z.ZodRawShape>(added: Added) =>
  z
    .object({
      schema: z.literal(runSchemaVersion).describe('Format and version of this file'),
      experiment: z.string().describe('Name of the experiment'),
      mode: z
        .enum(storedModes)
        .describe(
          'ZooKeeper mode, KRaft, KRaft with combined nodes, or a migration; unknown if the Kafka version is unknown',
        ),
      kafkaVersion: z.string().describe('Version of the brokers'),
      client: z.string().describe('Client library of the probe'),
      workload: workload.describe('Clients of the run'),
      seed: z.int().describe('Seed of all random choices'),
      variesByChance: z
        .boolean()
        .optional()
        .describe(
          'Whether the outages of the experiment depend on chance; missing in files of earlier versions',
        ),
      breaks: z
        .array(z.enum(breakables))
        .optional()
        .describe(
          'What the experiment breaks on purpose; missing in files of earlier versions, which did not check the whole cluster',
        ),
      startedAt: z.iso.datetime().describe('When the run began, UTC'),
      durationMs: ms('Duration of the run'),
      outcome: outcome.describe(
        'It follows from the decision. For an experiment, it is the worst outcome of all expectations and checks; inconclusive if the run was disturbed',
      ),
      cluster: z.object({
        isExisting: z
          .literal(true)
          .optional()
          .describe('True if the cluster was attached or watched; otherwise missing'),
        bootMs: msOrNull('Time to start the cluster; 0 if it was already running'),
        usedBy: z
          .array(z.string())
          .default([])
          .describe('Experiments that used the same cluster before this one'),
        nodes: z.array(
          z
            .looseObject({ name: z.string(), id: z.int(), roles: z.array(z.string()) })
            .describe('One container'),
        ),
        images: z.record(z.string(), z.string()).describe('The container images, by purpose'),
        effectiveConfig: z
          .record(z.string(), z.record(z.string(), z.string().nullable()))
          .describe(
            'The configuration that each node reported. The ZooKeeper session timeout is the value negotiated with ZooKeeper',
          ),
      }),
      ...partSchemas,
      wholeCluster: wholeCluster
        .optional()
        .describe('What went wrong anywhere in the cluster; missing in files of earlier versions'),
      produce: availability.describe('Write availability, measured by the probe, which does not retry'),
      consume: availability
        .nullable()
        .describe(
          'Read availability, measured with fetch requests outside a consumer group; null if no fetch requests were sent',
        ),
      admin: availability
        .nullable()
        .describe('Availability of admin requests; null if no admin requests were sent'),
      newClients: availability
        .nullable()
        .describe(
          'Availability for new clients, which know only the bootstrap servers; null if the run had no new clients',
        ),
      errors: errorCounts.describe('Write attempts that were not acknowledged, counted by Kafka error name'),
      errorDurationsMs: errorDurations,
      latencyMs: latencies.describe('Latency of acknowledged write attempts'),
      recovery,
      faultRecoveries,
      controllers,
      ...added,
      zones: z
        .record(z.string(), client.extend({ consume: availability.describe('Read availability') }))
        .default({})
        .describe('Results of the clients in each zone; like the probe, they do not retry'),
      delays: delays.default([]),
      safety: z.object({
        acknowledged: count('Acknowledged writes'),
        lost: findings('Acknowledged writes that are not in the log'),
        undelivered: findings(
          'Acknowledged writes in the log that were never delivered to the consumer group',
        ),
        duplicates: findings('Extra copies of records in the log'),
        redelivered: findings(
          'Records that were delivered to the consumer group more than once; this is not a violation',
        ),
        reordered: findings(
          'Writes that are out of order: write A was acknowledged before write B was sent, but A comes after B in the log',
        ),
        phantom: findings('Writes that failed but are in the log'),
        corrupted: findings('Records whose checksum does not match their value'),
        divergent: findings('Offsets at which the replicas of a partition differ'),
        offsetRewinds: findings('Number of times that a committed offset moved backwards'),
        skipped: findings('Records that the consumer group skipped'),
        abortedReads: newFindings(
          'Records that the consumer group received although their write failed or was aborted',
        ),
        vanished: newFindings(
          'Records with an unknown outcome that the consumer group received, and that are not in the log',
        ),
        misplaced: newFindings(
          'Records that are not in the partition or at the offset that their producer or the consumer group saw',
        ),
        foreign: newFindings('Records in the log that no producer of the run has sent'),
        tornTransactions: newFindings('Transactions of which only some records are visible'),
        hangingTransactions: newFindings(
          'Partitions with a transaction that stays open although its coordinator does not have it as ongoing',
        ),
      }),
      verdicts: z.array(verdict).describe('The result of checking each safety guarantee'),
      predicted: z
        .object({
          atMostMs: ms(
            'The longest outage that is to be expected, calculated from the timeout settings of the cluster',
          ),
          because: z.string().describe('How the predicted outage was calculated, as text'),
          setting: z
            .string()
            .optional()
            .describe('The timeout that decides most of the outage, as key=value'),
        })
        .nullable()
        .describe('The predicted outage; null if the experiment has no prediction'),
      expectations: z.array(
        z.object({
          name: z.string(),
          measure: z
            .string()
            .optional()
            .describe(
              'The name of the measure that the expectation checks; missing in files from earlier versions of kafka-chaos',
            ),
          bound: z.string().describe('The limit, as text'),
          measured: z
            .number()
            .nullable()
            .describe('The measured value, in the unit of the measure; null if unknown'),
          startMs: ms(
            'The part of the measured outage that is the start of a node, and does not count against an upper limit; missing if there is none',
          ).optional(),
          outcome,
          doubt: doubt.optional(),
        }),
      ),
      setup: setup.optional(),
      objectives: objectives.optional(),
      explainedOutages: explainedOutages.optional(),
      serviceSoftware: z
        .array(z.string())
        .optional()
        .describe("The software names that the clients of the user's service told the brokers"),
      decision: z
        .object({
          job: z
            .string()
            .optional()
            .describe(
              'Whose checks decided: "run" for an experiment, "upgrade" or "watch". Missing in files of earlier versions, which have no decision for an experiment',
            ),
          verdict: z.enum(['go', 'no-go', 'inconclusive', 'no change']),
          reasons: z.array(z.string()).describe('Why the verdict is no-go or inconclusive'),
          doubts: z
            .array(z.string())
            .optional()
            .describe('The reasons of the inconclusive checks, if a broken check decided the verdict'),
          proved: z.array(z.string()).default([]).describe('What the evidence shows'),
          notChecked: z
            .array(gapSchema)
            .default([])
            .describe('The checks that could not be made for the verdict, each with the reason'),
          notes: z
            .array(z.string())
            .default([])
            .describe('Problems that appeared with the change, but do not affect the verdict'),
          advice: z
            .array(z.string())
            .default([])
            .describe('What to do about a no-go or an inconclusive verdict'),
          checklist: z.array(
            z.object({
              id: z
                .string()
                .optional()
                .describe('Identifies the check; can be missing in files of earlier versions'),
              title: z.string(),
              passed: z.boolean().nullable(),
              finding: z.string(),
            }),
          ),
        })
        .optional()
        .describe(
          'The verdict that follows from all checks. It determines the outcome of the run. The checklist of an experiment does not repeat its expectations',
        ),
      healed,
      harness: z.object({
        ...remarks.shape,
        stalls: stallList,
        processors: processorLoad,
        noiseBeforeFault: z
          .array(window)
          .describe(
            'Outages that occurred before the first fault, while the test machine was overloaded. These outages make the run inconclusive',
          ),
        version: z.string().describe('Version of kafka-chaos'),
        node: z.string().describe('Version of Node.js'),
        rules: z
          .int()
          .optional()
          .describe('Version of the rules that judged the run; missing for the first version'),
      }),
    })
    .describe('The result of one run of kafka-chaos');

type AddedSchemas = { [Name in keyof AddedResults]-?: z.ZodType<AddedResults[Name]> } & FactSchemas;

export const getRunSchema = once(() =>
  createRunSchema({ ...listFeatureSchemas(), ...listFactSchemas() } as AddedSchemas),
);

/** The content of run.json. docs/reference/metrics.md lists its metrics. */
export type Run = z.infer<ReturnType<typeof getRunSchema>>;
export type JudgedExpectation = Run['expectations'][number];
export type Decision = NonNullable<Run['decision']>;

/** A run before its expectations are judged. */
export type MeasuredRun = Omit<Run, 'outcome' | 'expectations'>;

/** A run whose expectations are judged, but that has no outcome yet. */
export type UndecidedRun = Omit<Run, 'outcome'>;

/** @throws ZodError if the run does not match the schema, which is a bug */
export function serializeRun(run: Run): string {
  return `${JSON.stringify(getRunSchema().parse(run), null, 2)}\n`;
}

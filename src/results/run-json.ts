/**
 * The format of `run.json`, the result of one run. `npm run test:unit -- --update` generates
 * docs/run.schema.json from it.
 *
 * Times are milliseconds since the run began. null means never, or unknown.
 */
import { z } from 'zod';
import { modes } from '../cluster/mode.ts';
import { outcome, verdict } from '../history/checkers/checker.ts';
import { client } from '../history/measures/client.ts';
import { delays } from '../history/measures/delays.ts';
import { controllers } from '../history/measures/elections.ts';
import { faultRecoveries } from '../history/measures/fault-recoveries.ts';
import { group } from '../history/measures/group.ts';
import { partSchemas } from '../history/measures/index.ts';
import { latencies } from '../history/measures/latency.ts';
import { errorCounts } from '../history/measures/outcomes.ts';
import { recovery } from '../history/measures/recovery.ts';
import { healed, remarks } from '../history/measures/run-events.ts';
import { count, findings, ms, msOrNull } from '../history/measures/schema.ts';
import { processorLoad, stallList } from '../history/measures/stalls.ts';
import { availability, window } from '../history/measures/windows.ts';

const acks = z.enum(['all', '1', '0']);
const interval = (description: string) => z.number().positive().describe(`${description}, in ms`);

const timeoutsMs = z.record(z.string(), z.number());

const workload = z.object({
  intervalMs: interval('How often the probe sent to each partition'),
  partitions: z.int().positive().describe('Partitions that the probe used'),
  topicPartitions: z.int().positive().optional().describe('Partitions of the topic'),
  replicationFactor: z.int().positive().optional().describe('Replicas of each partition'),
  minIsr: z
    .int()
    .positive()
    .optional()
    .describe('Its effective min.insync.replicas: writes with acks=all need as many replicas in sync'),
  acks: acks.default('all').describe('The acks setting of the probe'),
  // Earlier versions waited as long as clients do, and did not store it.
  probeTimeoutMs: interval('After this time the probe gave up an attempt').default(30_000),
  applications: z
    .array(
      z.object({
        client: z.string().describe('The client library; "clients" has its results under this name'),
        intervalMs: interval('How often it sent to each partition'),
        acks,
        idempotent: z.boolean().optional().describe("Missing: the library's default"),
        program: z.string().optional().describe('The program that joined as a client library'),
        writes: z.boolean().optional().describe('false if it only read'),
        reads: z.boolean().optional().describe('true if it had a consumer group of its own'),
        isOrdered: z.boolean().optional().describe('false if its group keeps no order'),
      }),
    )
    .default([]),
  zones: z
    .object({ names: z.array(z.string()), intervalMs: interval('How often they wrote and read') })
    .optional()
    .describe('The zones that had clients of their own'),
  clientSettings: z
    .record(z.string(), z.string())
    .optional()
    .describe('Settings of the clients, by the names of the Java client or of a library'),
  transactions: z
    .object({
      intervalMs: interval('How often a transaction began'),
      abortEvery: z.int(),
      oneSend: z.boolean().default(false),
      version: z.int().optional().describe('2 for those of KIP-890; by default those of kafkajs'),
    })
    .optional(),
  administer: z.object({ intervalMs: interval('How often a topic was created and deleted') }).optional(),
  newClients: z.object({ intervalMs: interval('How often a new client connected') }).optional(),
  app: z
    .object({
      command: z.string().optional().describe('Missing if the application ran already'),
      health: z.string().describe('The address that was requested'),
      intervalMs: interval('How often it was requested'),
    })
    .optional(),
  pipeline: z
    .object({
      known: z.string().optional().describe('The name of a known pipeline'),
      command: z
        .string()
        .optional()
        .describe("The command of the user's application, if kafka-chaos started it"),
      instances: z.int().describe('Processes that shared the work'),
      rate: z.number().describe('Inputs a second'),
    })
    .optional(),
  consumer: z.boolean().optional().describe('false if there was no consumer group of kafkajs'),
  members: z.int().positive().optional().describe('Members of that group; by default 1'),
  isolation: z.enum(['committed', 'uncommitted']).default('committed'),
  requestLog: z.boolean().optional().describe("Whether the run recorded the brokers' request log"),
  timeouts: z
    .record(
      z.string(),
      z.object({
        writes: timeoutsMs,
        reads: timeoutsMs,
        areLogged: z.boolean().describe('Whether it logs when a request times out'),
        names: z
          .record(z.string(), z.string())
          .optional()
          .describe('What it calls settings that have another name in the Java client'),
      }),
    )
    .optional()
    .describe('The timeouts of each client library, by the names of the Java client'),
});

/** Changes when older readers would misread the file. */
export const runSchemaVersion = 'kafka-chaos/run/3';

export const runSchema = z
  .object({
    schema: z.literal(runSchemaVersion).describe('Format and version of this file'),
    experiment: z.string().describe('Name of the experiment'),
    mode: z.enum(modes).describe('ZooKeeper mode, KRaft, KRaft with combined nodes, or a migration'),
    kafkaVersion: z.string().describe('Version of the brokers'),
    client: z.string().describe('Client library of the probe'),
    workload: workload.describe('Clients of the run'),
    seed: z.int().describe('Seed of all random choices'),
    startedAt: z.iso.datetime().describe('When the run began, UTC'),
    durationMs: ms('Duration of the run'),
    outcome: outcome.describe('The worst outcome of all expectations; inconclusive if the run was disturbed'),
    cluster: z.object({
      bootMs: msOrNull('Time to start the cluster; 0 if it ran already'),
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
          'By node, the configuration that it reported; for a ZooKeeper session, the granted timeout',
        ),
    }),
    ...partSchemas,
    produce: availability.describe('Write availability: the probe sends attempts without retries'),
    consume: availability
      .nullable()
      .describe('Read availability: plain fetches without a group; null if there were none'),
    groups: z
      .record(z.string(), group)
      .default({})
      .describe('By client library, when its consumer group waited for records that were in the log'),
    admin: availability.nullable().describe('Availability of admin requests; null if there were none'),
    newClients: availability
      .nullable()
      .describe(
        'Availability for new clients, which know only the bootstrap servers; null if there were none',
      ),
    app: availability
      .nullable()
      .default(null)
      .describe("Availability of the user's own application; null if there was none"),
    errors: errorCounts.describe("Write attempts that were not acknowledged, by Kafka's name of the error"),
    latencyMs: latencies.describe('Latency of acknowledged write attempts'),
    recovery,
    faultRecoveries,
    controllers,
    clients: z
      .record(z.string(), client)
      .describe('Results of applications that use a client library with its retries, by library'),
    zones: z
      .record(z.string(), client.extend({ consume: availability.describe('Read availability') }))
      .default({})
      .describe(
        'What clients in each zone noticed; they send single attempts without retries, like the probe',
      ),
    delays: delays.default([]),
    safety: z.object({
      acknowledged: count('Acknowledged writes'),
      lost: findings('Acknowledged writes that are not in the log'),
      undelivered: findings('Acknowledged writes in the log that were never delivered to the consumer group'),
      duplicates: findings('Further copies of a record in the log'),
      redelivered: findings('Repeated deliveries to the consumer group (allowed)'),
      reordered: findings(
        'Writes that are in the log behind a write that was sent after their acknowledgement',
      ),
      phantom: findings('Writes that failed but are in the log'),
      corrupted: findings('Records whose checksum does not match their value'),
      divergent: findings('Offsets at which the replicas of a partition differ'),
      offsetRewinds: findings('How often a committed offset went back'),
      skipped: findings('Records that the consumer group skipped'),
    }),
    verdicts: z.array(verdict).describe('Results of the checkers'),
    predicted: z
      .object({
        atMostMs: ms('The longest outage that the effective configuration allows'),
        because: z.string().describe('The parts of the bound, as text'),
      })
      .nullable()
      .describe('The predicted outage; null if the experiment has no prediction'),
    expectations: z.array(
      z.object({
        name: z.string(),
        measure: z.string().optional().describe('The measure that is bounded; missing in old files'),
        bound: z.string().describe('The bound, as text'),
        measured: z.number().nullable().describe('In the unit of the measure; null if unknown'),
        outcome,
      }),
    ),
    decision: z
      .object({
        verdict: z.enum(['go', 'no-go', 'inconclusive', 'no change']),
        reasons: z.array(z.string()).describe('Why it is a no-go, or inconclusive'),
        proved: z.array(z.string()).default([]).describe('What the evidence shows'),
        notChecked: z
          .array(z.object({ subject: z.string(), reason: z.string() }))
          .default([])
          .describe('What the verdict does not cover, and why'),
        notes: z.array(z.string()).default([]).describe('What is worse than before, but does not decide'),
        advice: z.array(z.string()).default([]).describe('What to do about a no-go'),
        checklist: z.array(
          z.object({ title: z.string(), passed: z.boolean().nullable(), finding: z.string() }),
        ),
      })
      .optional()
      .describe('The judgement of a change, from which the outcome follows; only for "watch"'),
    healed,
    harness: z.object({
      ...remarks.shape,
      stalls: stallList,
      processors: processorLoad,
      noiseBeforeFault: z
        .array(window)
        .describe(
          'Outages before any fault while the test machine was too busy. They make the run inconclusive',
        ),
      version: z.string().describe('Version of kafka-chaos'),
      node: z.string().describe('Version of Node.js'),
    }),
  })
  .describe('The result of one run of kafka-chaos');

export type Run = z.infer<typeof runSchema>;

/** @throws ZodError if the run does not match the schema, which is a bug */
export function serializeRun(run: Run): string {
  return `${JSON.stringify(runSchema.parse(run), null, 2)}\n`;
}

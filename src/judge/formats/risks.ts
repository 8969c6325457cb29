/** The risks that were computed from a team's own cluster, as suite.json stores them. */
import { z } from 'zod';
import { gapSchema } from '../../base/gap.ts';

const risk = z.object({
  name: z.string(),
  /** The single failure that triggers it; `several` if one is not enough. */
  failure: z.enum(['broker', 'voter', 'rack', 'region', 'several']),
  /** It follows from a default, or concerns a topic that may not exist. */
  isAssumed: z.boolean().optional(),
  /** A setting that gives up acknowledged records. It counts even if that takes several failures. */
  losesRecords: z.boolean().optional(),
  /** The requests of the service show it, and no file does. */
  isOfRequests: z.boolean().optional(),
  /** A phrase without a full stop, like `remedy`. */
  problem: z.string(),
  remedy: z.string(),
  /** Sentences that say how the library of the service spells the remedy. */
  advice: z.array(z.string()).optional(),
  /** The topics that would have it with any placement, and so in a test cluster too. */
  fragileTopics: z.array(z.string()).readonly().optional(),
  /** The command that shows the loss of records, without the name of the program. */
  command: z.string().optional(),
  /** The entry under `accept` that covers it. */
  accepted: z.object({ key: z.string(), why: z.string() }).optional(),
});
export type Risk = z.output<typeof risk>;

/**
 * An outage that the team's timeouts allow, and its objectives do not. Only a run decides the exit status.
 */
const outageRisk = z.object({
  /** The timeout that decides most of the outage, as `name=value`. */
  setting: z.string(),
  /** Such as "in server.properties". */
  source: z.string(),
  /** Completes "If …". */
  failure: z.string(),
  limitMs: z.number(),
  atMostMs: z.number(),
  /** Missing if no lower bound is known. */
  atLeastMs: z.number().optional(),
  /** The limit comes from an entry under `accept`. */
  isAccepted: z.boolean().optional(),
  /** The provider or the library decides the timeout. */
  isFixed: z.boolean().optional(),
});
export type OutageRisk = z.output<typeof outageRisk>;

export const assessmentSchema = z.object({
  risks: z.array(risk),
  outageRisks: z.array(outageRisk).optional(),
  /** Kafka's known defects in the team's version. They never decide the exit status. */
  defects: z
    .object({
      version: z.string(),
      /** The ids of those that can hit this setup. Missing if the catalogue does not know the version. */
      serious: z.array(z.string()).optional(),
      /** How many further serious ones depend on what the files do not show. */
      possible: z.int().optional(),
      /** The traits that the project file should answer under `uses`. */
      questions: z.array(z.string()).optional(),
    })
    .optional(),
  /** Whether the risks decide the exit status. */
  isJudged: z.boolean(),
  /** Such as Redpanda. Only the risks of clients and of MirrorMaker are computed for it. */
  otherService: z.string().optional(),
  /** What they were computed from, and how old that is. */
  basis: z.string(),
  /** The size of the plan, if it moves replicas. */
  reassignment: z.object({ newReplicas: z.int(), batches: z.int() }).optional(),
  notChecked: z.array(
    gapSchema.extend({
      /** A file was only partly read, or a value is unclear. So the absence of risks proves nothing. */
      isUnreadValue: z.boolean().optional(),
    }),
  ),
});
export type Assessment = z.output<typeof assessmentSchema>;

/** The file with the commands that apply the plan. */
export const stepsName = 'reassignment.md';

/** It certainly loses records or needs only one failure, and the team has not accepted it. */
export const isOpenRisk = ({ failure, losesRecords = false, isAssumed, accepted }: Risk): boolean =>
  (failure !== 'several' || losesRecords) && !isAssumed && accepted === undefined;

/** The risks that count as missed objectives. */
export const listMissedRisks = (assessment: Assessment | undefined): Risk[] =>
  assessment?.isJudged ? assessment.risks.filter(isOpenRisk) : [];

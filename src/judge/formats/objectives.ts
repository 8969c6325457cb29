/** A team's setup and objectives, as the header of a history and run.json store them. */

import { z } from 'zod';
import { gapSchema } from '../../base/gap.ts';
import { matchPatterns } from '../../base/text/patterns.ts';
import { allParties } from '../extensions/feature.ts';
import { teamTraits } from './team-traits.ts';

const limits = {
  maxOutageMs: z.number().optional().describe('The longest allowed outage, in ms'),
  limits: z.record(z.string(), z.number()).describe('The highest allowed value of each of these measures'),
};

const acceptance = z.object({
  ...limits,
  of: z.array(z.enum(allParties)).optional().describe('Whose outages maxOutageMs covers; missing for all'),
  topics: z.array(z.string()).readonly().describe('Names or patterns of topics that may be unavailable'),
  why: z.string().describe('Why the team accepts the weakness'),
  isGeneral: z
    .boolean()
    .optional()
    .describe('It was written for all runs, so it does not raise the limits of Kafka in this planned change'),
});

export const objectives = z
  .object({
    ...limits,
    clients: z.array(z.string()).describe('The client libraries to which the limits apply'),
    isClientAssumed: z
      .boolean()
      .optional()
      .describe('The user has named no client and no service, so the Java client stands for them'),
    forcesOutage: z
      .boolean()
      .describe('The experiment decides how long its outage lasts, so no outage has a limit'),
    accepted: z.array(acceptance).describe('Known weaknesses. The limits of each replace those before it'),
    isPlanned: z
      .boolean()
      .optional()
      .describe(
        'maxOutageMs is a separate limit for planned changes, which other limits do not raise for Kafka',
      ),
    isLimitedByTimeouts: z
      .boolean()
      .optional()
      .describe(
        "The user has set no maxOutageMs, so an outage may last as long as the user's timeouts explain",
      ),
    isComparison: z
      .boolean()
      .optional()
      .describe('The command compares runs, so only the accepted weaknesses apply'),
    traits: teamTraits.optional(),
    risks: z
      .object({
        triggered: z
          .array(z.string())
          .describe('The risks that fail this run. Each fails only one experiment'),
        topics: z
          .array(z.string())
          .describe('Topics that the run does not judge, because a risk reports them'),
      })
      .optional()
      .describe("The effect of the risks that were computed from the user's own cluster"),
    notChecked: z
      .array(gapSchema)
      .optional()
      .describe("The parts of the user's setup that the run could not use"),
  })
  .describe("The user's own limits; missing if there are none");
export type Objectives = z.output<typeof objectives>;

export const aboutAssumedClient =
  'The Java client with its defaults stood for your clients. To test your own, add --client or --client-config.';

export const explainedOutages = z
  .record(
    z.string(),
    z.object({
      atMostMs: z.number().describe('The longest outage that the timeouts explain, with a margin, in ms'),
      setting: z
        .string()
        .optional()
        .describe('The timeout that decides most of it, as name=value; missing if it is unknown'),
      isDefault: z.boolean().optional().describe('The timeout has its default value'),
    }),
  )
  .describe("What the timeouts explain, by measure; missing if only the user's limits apply");
export type ExplainedOutages = z.output<typeof explainedOutages>;

export const setup = z
  .object({
    settings: z
      .record(z.string(), z.record(z.string(), z.string()))
      .describe('All settings that the run was given, by role'),
    topics: z
      .array(
        z.object({
          name: z.string(),
          replicationFactor: z.int(),
          config: z.record(z.string(), z.string()),
          others: z.int().describe('Number of further topics of the same kind, which were not created'),
        }),
      )
      .describe('The topics of --topics that the test cluster had'),
  })
  .describe("The user's own setup; missing if the run had neither a setup nor limits");

export const matchAcceptedTopics = (
  all: Pick<Objectives, 'accepted'> | undefined,
): ((name: string) => boolean) => matchPatterns(all?.accepted.flatMap(({ topics }) => topics) ?? []);

import { z } from 'zod';
import { ms, msOrNull } from '../schema.ts';

const delayCauses = [
  'detection',
  'election',
  'cluster',
  'cut',
  'dns',
  'coordinator',
  'answer',
  'retries',
  'idle-fetch',
  'metadata',
  'session',
  'rebalancing',
  'silence',
  'quota',
  'unknown',
] as const;
export type DelayCause = (typeof delayCauses)[number];

const part = z.object({
  cause: z.enum(delayCauses),
  ms: ms('How long this part of the outage lasted'),
  setting: z
    .string()
    .nullable()
    .describe(
      'The setting that determines the length of this part of the outage, named as in the client library',
    ),
  value: z
    .number()
    .nullable()
    .describe('The value of the setting in this run, in ms; null if the client did not log it'),
  isLogged: z
    .literal(true)
    .optional()
    .describe(
      'True if this part of the outage is explained by the log of the service or of the client program, which showed the setting or the waiting time; otherwise missing',
    ),
});
export type DelayPart = z.output<typeof part>;

const delay = z.object({
  client: z.string().describe(`The client library, or "app" for the user's service`),
  does: z.enum(['writes', 'reads', 'serves']),
  partition: z.int().nonnegative(),
  fromMs: ms('When the client last succeeded before the outage, counted from the start of the run'),
  toMs: msOrNull(
    'When the client first succeeded after the outage, counted from the start of the run; null if the outage was ongoing at the end',
  ),
  clusterMs: ms('How long the partition was unavailable in the cluster itself'),
  parts: z.array(part).describe("The client's outage, divided into parts by cause, in chronological order"),
});
export type Delay = z.output<typeof delay>;
/** A client's outage and its parts, as run.json has them. */
export const delays = z
  .array(delay)
  .describe('Client outages that lasted noticeably longer than the outage of the cluster');

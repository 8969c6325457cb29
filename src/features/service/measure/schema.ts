/** The field `service` of run.json. */
import { z } from 'zod';
import { serviceClient } from '../../../model/cluster/libraries/service-client.ts';
import { count, countOrNull, findings, ms, msOrNull } from '../../../model/history/measures/schema.ts';
import { cause } from '../causes/index.ts';
import { guarantees, outputDefects, serviceStates } from '../events.ts';
import { judgedGuarantee, ownNumberSchemas } from '../guarantees/index.ts';
import { oddRecordKinds } from '../odd-records.ts';
import { affectedFileName, affectedInput } from './affected-inputs.ts';
import { measuredChain } from './chain.ts';
import { serviceError } from './errors.ts';
import { newPartitions } from './new-partitions.ts';
import { queries } from './queries.ts';
import { requests } from './requests.ts';
import { resourceGrowth, resourceLevels } from './resources.ts';
import { partitionStalls, serviceGroup } from './stalls.ts';

const trueOrMissing = (description: string) => z.literal(true).optional().describe(description);
const namesOrMissing = (description: string) => z.array(z.string()).optional().describe(description);
const latency = (when: string) =>
  z.object({
    medianMs: msOrNull(`Median time from input to output for inputs sent ${when}; null if there were none`),
    maxMs: msOrNull(`Longest time from input to output for inputs sent ${when}; null if there were none`),
  });
const period = z.object({
  fromMs: ms('When the first lost input was sent, counted from the start of the run'),
  toMs: ms('When the last lost input was sent, counted from the start of the run'),
});
const oddInput = z.object({
  oddity: z.enum(oddRecordKinds).describe('What was odd about the record'),
  source: z.string().describe('The partition to which it was written'),
  offset: z.int().describe('Its offset'),
  copies: count('How often its id appeared in the output'),
  isDeadLetter: z.boolean().describe('Whether it appeared in a dead-letter topic'),
});

export const service = z
  .object({
    input: z.array(z.string()).describe('The topics that the service reads, or the URL of its API'),
    output: z.string().describe('Where the results of the service appear'),
    results: z
      .string()
      .optional()
      .describe(
        'The value of the option "results", or "none" without an output; missing for one result for each input',
      ),
    commitIntervalMs: ms(
      'The usual time between two commits of a partition, which is no part of a stall; missing if the service has an output',
    ).optional(),
    hasOtherOutputs: trueOrMissing(
      'The service writes several outputs for each input, but any one of them was enough',
    ),
    together: namesOrMissing(
      'If results appear in several places: those that each input must reach; empty if any one is enough',
    ),
    lostIn: namesOrMissing('If each input must reach several places: those in which a lost input is missing'),
    duplicatedIn: namesOrMissing(
      'If results appear in several places: those in which an input appeared more than once',
    ),
    chain: measuredChain
      .optional()
      .describe('The services that each input passes; missing for one service, or if their order is unknown'),
    requests: requests
      .optional()
      .describe('The answers of the API; missing unless the inputs are HTTP requests'),
    queries: queries.optional().describe('The runs of the output command; missing without one'),
    oddInputs: z.array(oddInput).optional().describe('The records that faults wrote to the input topic'),
    hasSkippedSteps: trueOrMissing('Whether the last steps were left out, because the service had no output'),
    newPartitions: newPartitions.optional().describe('The partitions that a fault added to the input'),
    earlierFailures: namesOrMissing(
      'The experiments that the same service had been through, in their order; missing for a fresh service',
    ),
    isCapacityUnknown: z
      .boolean()
      .optional()
      .describe('The warm-up could not measure the capacity, so the default rate may be too high'),
    capacity: z
      .number()
      .optional()
      .describe('Inputs per second that the service handled in the warm-up; missing if it showed no limit'),
    clients: z
      .array(serviceClient)
      .optional()
      .describe('Its Kafka clients, as their requests show them; missing if kafka-chaos saw no requests'),
    expect: z.enum(guarantees).describe('The delivery guarantee that the service must meet'),
    anyOrder: z.boolean().describe('Whether the service may reorder records with the same key'),
    state: z
      .enum(serviceStates)
      .describe(
        'State at the end: the service had processed all inputs, had stopped producing output, or was still behind when kafka-chaos stopped waiting',
      ),
    inputs: count('Input records that are in the log and were expected in the output'),
    guarantees: z
      .array(judgedGuarantee)
      .optional()
      .describe('Each guarantee that applies to the service, with its verdict; missing in earlier results'),
    violations: findings('Violations of all guarantees'),
    lost: countOrNull(
      'Number of input records that never appeared in the output; null if the service had not caught up with its input by the end of the run, or has no output',
    ),
    deadLettered: count(
      'Valid inputs that appeared in a dead-letter topic instead of the output. They do not count as lost; missing without such a topic',
    ).optional(),
    lostByKafka: count('Acknowledged inputs that Kafka lost before the service read them'),
    late: count(
      'Number of input records that were not yet in the output when the run ended; 0 if the service had caught up, because missing records then count as lost',
    ),
    malformed: count(
      'Number of input records that produced only malformed output records. An output record is malformed if its value is empty, or if the id of the input record is not where it was before the first fault (in the key or in the value)',
    ).default(0),
    defect: z
      .enum(outputDefects)
      .nullable()
      .default(null)
      .describe(
        'What was missing from the first malformed output record; null if no output record was malformed',
      ),
    duplicated: count('Inputs that appeared in the output more than once'),
    ...ownNumberSchemas,
    mayHaveRewound: trueOrMissing('Whether it is unknown if the service repeated finished work'),
    maxCopies: count('The largest number of times that one input appeared in the output'),
    reordered: countOrNull(
      'Inputs that appeared in the output after a later input with the same key; null if no key appeared twice',
    ),
    aborted: countOrNull(
      'Inputs from aborted transactions that appeared in the output; null if no aborted transaction was written, or if exactly-once is not expected',
    ),
    problems: z
      .array(z.string())
      .nullable()
      .describe(`The problems that the user's "check" function found; null if there is no such function`),
    lostSent: period.nullable().describe('When the first and the last lost input were sent'),
    firstAffected: z
      .array(affectedInput)
      .optional()
      .describe(
        `The first three inputs with each result; ${affectedFileName} has all. Missing if there are none`,
      ),
    silenceMs: ms('The longest time in which the service produced no output for one of its input partitions'),
    silenceFromMs: ms(
      'When the longest time without output began, counted from the start of the run; missing if unknown',
    ).optional(),
    slowestMs: ms('The longest time from an input to its output; missing if unknown').optional(),
    slowestFromMs: ms(
      'When the slowest input was sent, counted from the start of the run; missing if unknown',
    ).optional(),
    resumedMs: ms(
      'How long the service still had no output after all faults were healed and Kafka was back; missing unless Kafka was unavailable until the healing, and the service caught up',
    ).optional(),
    partitions: z
      .array(partitionStalls)
      .default([])
      .describe('The times without output from the first fault on, for each input partition'),
    group: serviceGroup
      .nullable()
      .default(null)
      .describe("The service's consumer group; null if it has none, or if kafka-chaos could not identify it"),
    causes: z
      .array(cause)
      .default([])
      .describe('Why records were lost or duplicated, or why the output stalled; empty without evidence'),
    errors: z
      .array(serviceError)
      .optional()
      .describe(
        'The most telling error that each service printed from the first fault on; missing if none did',
      ),
    lastLine: z
      .string()
      .optional()
      .describe('The last line that it printed; missing unless it broke a guarantee'),
    before: latency('before the first fault'),
    during: latency('during the faults'),
    after: latency('after the last fault was healed'),
    restarts: count('Number of times that the service exited and was restarted'),
    resources: resourceLevels.optional().describe('What all instances held together; missing if unknown'),
    growth: resourceGrowth
      .optional()
      .describe('What the failure left behind in the service; missing if unknown'),
  })
  .nullable()
  .describe('The service whose input and output records were checked; null if there was none');
export type MeasuredService = NonNullable<z.output<typeof service>>;

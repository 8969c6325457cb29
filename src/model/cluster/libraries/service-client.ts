import { z } from 'zod';
import { groupProtocols } from '../wire.ts';

/** The library and the settings that the requests of a client show. */
export const serviceClient = z.object({
  clientId: z.string().describe('Its client id'),
  isOther: z
    .literal(true)
    .optional()
    .describe('It is a producer in another container of the Compose project'),
  software: z.string().optional().describe('The name that its library told the brokers'),
  version: z.string().optional().describe('The version that its library told the brokers'),
  group: z.string().optional().describe('Its consumer group'),
  groupProtocol: z.enum(groupProtocols).optional().describe('The protocol of that group'),
  isStaticMember: z.boolean().optional().describe('Whether it has a group.instance.id'),
  sessionMs: z.int().optional().describe('Its session timeout, in ms'),
  rebalanceMs: z.int().optional().describe('Its rebalance timeout, in ms'),
  fetchWaitMs: z.int().optional().describe('How long a broker may hold back its fetches, in ms'),
  isReadCommitted: z.boolean().optional().describe('Whether it reads only committed transactions'),
  acks: z.int().optional().describe('The acks of its writes; -1 is "all"'),
  produceTimeoutMs: z.int().optional().describe('The timeout in its Produce requests, in ms'),
  isIdempotent: z.boolean().optional().describe('Whether its writes have a producer id'),
  transactionMs: z.int().optional().describe('Its transaction timeout, in ms'),
});

export type ServiceClient = z.output<typeof serviceClient>;

/** What advice on timeouts needs besides the settings. A run stores it, so that it advises as `recommend`. */
import { z } from 'zod';
import { clientRoles } from '../../model/cluster/team-client.ts';
import { allParties } from '../extensions/feature.ts';

const flag = (description: string) => z.boolean().optional().describe(description);

const isrWeakness = z
  .object({
    kind: z
      .enum(['low-min-isr', 'cannot-raise-min-isr', 'no-spare-replica', 'unclean-election'])
      .describe('What makes a shrinking ISR harmful'),
    topics: z.string().describe('The first topics that it concerns, as a phrase'),
  })
  .describe('Why followers must not simply leave the ISR sooner; missing if the files show no reason');
export type IsrWeakness = z.output<typeof isrWeakness>;

export const teamTraits = z
  .object({
    pauseMs: z
      .number()
      .optional()
      .describe('The longest pause of a healthy process, in ms; missing if unknown'),
    acceptedMs: z
      .record(z.string(), z.number())
      .optional()
      .describe('The accepted outages in ms, by experiment or for "all", regardless of whom they cover'),
    accepted: z
      .array(
        z.object({
          experiment: z.string().optional().describe('The key under accept; missing for "all"'),
          maxOutageMs: z.number().describe('The longest accepted outage, in ms'),
          of: z.array(z.enum(allParties)).optional().describe('Whose outages it covers; missing for all'),
        }),
      )
      .optional()
      .describe('The accepted outages of all experiments'),
    provider: z.string().optional().describe('The managed service, such as "Azure Event Hubs"'),
    transactions: z
      .enum(['none', 'own', 'streams'])
      .optional()
      .describe('The transactions of the producers; missing if the files do not tell'),
    serviceClient: z.string().optional().describe('The value of --service-client'),
    hasService: flag('The project has a service'),
    hasClientFile: flag('The client settings come from a file'),
    describedClients: z
      .array(
        z.object({
          library: z.string().describe('As --client names it'),
          role: z.enum(clientRoles).optional().describe('Missing if it produces and consumes'),
          version: z.string().optional().describe('The version of the library in production'),
          config: z.string().optional().describe('The path of its file'),
          settings: z
            .record(z.string(), z.record(z.string(), z.string()))
            .describe('Those of its file and of --set, by role'),
        }),
      )
      .optional()
      .describe('The clients of --client; missing unless one has a role, a version or its own file'),
    serviceSettings: z
      .record(z.string(), z.record(z.string(), z.string()))
      .optional()
      .describe(
        'The client settings of --set, by role, if there is no shared client file; the service then has the files of the clients with its library',
      ),
    unreadProducers: z
      .string()
      .optional()
      .describe('The unread client settings that can change acks, as a phrase; missing if acks is known'),
    hasDefaultCluster: flag("The project describes only a service, and the brokers have Kafka's defaults"),
    hasZones: flag('The cluster has to survive the loss of a zone'),
    zoneWeakness: z
      .enum(['quorum', 'replicas'])
      .optional()
      .describe('What cannot spare a zone; missing if the files show no such weakness'),
    hasSafeMinIsr: flag('All replicated topics are known to have a min.insync.replicas above 1'),
    isrWeakness: isrWeakness.optional(),
    isManaged: flag('Only the settings of clients can be changed'),
    fixedKeys: z
      .array(z.string())
      .optional()
      .describe("The settings of brokers that cannot be changed, because Strimzi's operator may ignore them"),
    isStaticMember: flag('The consumers have a group.instance.id'),
  })
  .describe('What advice on timeouts starts from, besides the settings');
export type TeamTraits = z.output<typeof teamTraits>;

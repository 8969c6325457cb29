import type { ServiceFacts } from '../../../judge/extensions/feature.ts';
import { describeWaiting } from '../answer.ts';
import type { CauseKind } from '../causes/index.ts';
import { listOwnClients } from '../failure.ts';
import type { MeasuredService } from '../measure/schema.ts';

export function listServiceFacts(service: MeasuredService): ServiceFacts {
  const { input, output, chain, expect, causes, queries } = service;
  const has = (...kinds: CauseKind[]): boolean => causes.some(({ kind }) => kinds.includes(kind));
  // The clients that inputs pass through. Another container is among them only as the API for the inputs.
  const clients =
    chain?.hops.flatMap(({ clients }) => clients) ??
    service.clients?.filter(({ isOther }) => !isOther || service.requests);
  return {
    clients,
    delayingClients: chain ? listOwnClients(service, 'delayedBy') : clients,
    topics: [
      ...input,
      ...output.split(', '),
      ...(chain?.hops.flatMap(({ to }) => to ?? []) ?? []),
      '__consumer_offsets',
      ...(expect === 'exactly-once' ? ['__transaction_state'] : []),
    ],
    partitions: service.partitions.length,
    isAtLeastOnce: expect === 'at-least-once',
    hidesLosses: service.results === 'none',
    silentRequest: causes.find(({ kind }) => kind === 'silent-broker'),
    waitedFor: {
      broker: has('needs-broker', 'stale-broker'),
      group: has('long-session', 'no-leave', 'slow-rebalance'),
      transaction: has('open-transaction'),
    },
    pause: service.silenceMs ? describeWaiting(service) : undefined,
    earlierFailures: service.earlierFailures ?? [],
    exits: service.restarts,
    capacity: service.capacity,
    resolutionMs: queries?.resolutionMs ?? 0,
    worstResolutionMs: queries?.worstResolutionMs ?? 0,
  };
}

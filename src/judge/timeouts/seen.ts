/** Replaces assumptions about a service with what its own requests show. */

import { getLibrary } from '../../model/cluster/libraries/index.ts';
import type { ServiceClient } from '../../model/cluster/libraries/service-client.ts';
import { type ClientRole, type SeenValues, type Situation, setting } from './situation.ts';

/** The longest request that a broker left unanswered. */
export interface SilentRequest {
  api?: string | undefined;
  waitedMs?: number | undefined;
  hasGivenUp?: boolean | undefined;
}

const isProducer = ({ acks, transactionMs }: ServiceClient): boolean => (acks ?? transactionMs) !== undefined;

/** A transactional producer has one even before its first write. */
const hasProducerId = ({ isIdempotent, transactionMs }: ServiceClient): boolean =>
  isIdempotent ?? transactionMs !== undefined;

const isConsumer = ({ fetchWaitMs, sessionMs, groupProtocol }: ServiceClient): boolean =>
  (fetchWaitMs ?? sessionMs ?? groupProtocol) !== undefined;

/** Of several clients, the one with the longest timeout decides the outage. */
export function addSeenValues(
  situation: Situation,
  clients: readonly ServiceClient[],
  silent?: SilentRequest,
): Situation {
  const [producers, consumers] = [clients.filter(isProducer), clients.filter(isConsumer)];
  // Of a run with other timeouts than today's, only the group protocol is left.
  if (producers.length === 0 && !consumers.some((each) => each.fetchWaitMs ?? each.sessionMs))
    return situation;
  const findLongest = (field: keyof ServiceClient & `${string}Ms`): number | undefined =>
    clients.flatMap((each) => each[field] ?? []).sort((a, b) => b - a)[0];
  const [fetchWaitMs, transactionMs] = [findLongest('fetchWaitMs'), findLongest('transactionMs')];
  const { produceTimeoutKey, inferFetchTimeout, hasEndlessIdempotentRetries } = getLibrary(situation.library);
  // sarama tells its name in the requests that this setting turns off.
  const common = { 'enable.api.versions': Number(clients.some(({ software }) => software)) };
  const hasIdempotence = producers.some(hasProducerId);
  const seen: SeenValues = {};
  if (producers.length > 0)
    seen.producer = {
      ...common,
      ...(hasEndlessIdempotentRetries && hasIdempotence && { retries: Number.MAX_SAFE_INTEGER }),
      'request.timeout.ms': inferRequestMs('producer', situation, silent),
      ...(produceTimeoutKey && { [produceTimeoutKey]: findLongest('produceTimeoutMs') }),
      'transaction.timeout.ms': transactionMs,
      'enable.idempotence': Number(producers.every(hasProducerId)),
      acks: Math.max(...producers.map(({ acks = -1 }) => acks)),
    };
  if (consumers.length > 0)
    seen.consumer = {
      ...common,
      'request.timeout.ms':
        inferFetchTimeout && fetchWaitMs
          ? inferFetchTimeout(fetchWaitMs)
          : inferRequestMs('consumer', situation, silent),
      'session.timeout.ms': findLongest('sessionMs'),
      'rebalance.timeout.ms': findLongest('rebalanceMs'),
      'max.poll.interval.ms': findLongest('rebalanceMs'),
      'fetch.max.wait.ms': fetchWaitMs,
    };
  const isStreams = situation.transactions === 'streams' || situation.seenProtocol === 'streams';
  const used = isStreams ? 'streams' : 'own';
  return {
    ...situation,
    seen,
    transactions: transactionMs === undefined ? 'none' : used,
    isStaticMember: consumers.some(({ isStaticMember }) => isStaticMember),
  };
}

const round = (ms: number): number => Math.round(ms / 500) * 500;

const mainApis = { producer: 'Produce', consumer: 'Fetch' };

/** A wait is only a rough measure of the timeout, so it counts only if it refutes the assumed value. */
function inferRequestMs(
  role: ClientRole,
  situation: Situation,
  { api, waitedMs = 0, hasGivenUp }: SilentRequest = {},
): number | undefined {
  // In franz-go, a wait is the sum of two settings.
  if (!hasGivenUp || api !== mainApis[role] || situation.library === 'franz-go') return undefined;
  const { current } = setting(role, 'request.timeout.ms', 30_000)(situation);
  return Math.abs(waitedMs - current) > Math.max(2_000, current / 4) ? round(waitedMs) : undefined;
}

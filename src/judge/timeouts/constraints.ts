/** Settings that have to follow the timeouts, or else a broker or a client refuses them, or writes fail. */

import { getLibrary, readsClientFile } from '../../model/cluster/libraries/index.ts';
import type { CompanionKey } from '../../model/cluster/libraries/library.ts';
import type { Effect } from './change.ts';
import { constrainCluster } from './cluster-rules.ts';
import { estimateSlowestWriteMs, type Values } from './estimates.ts';
import { findNewGroupProtocol } from './group-protocol.ts';
import { respectMinimum } from './providers.ts';
import { findRetries } from './safeguards.ts';
import {
  type FindSetting,
  getRecovery,
  hasClient,
  hasTransactions,
  isIdempotent,
  isService,
  mayHaveTransactions,
  type Setting,
  type Situation,
  setting,
} from './situation.ts';
import type { Constraint } from './timeouts.ts';

const isFarBelowDefault = ({ current, byDefault }: Setting): boolean => current < byDefault / 20;

const roundSeconds = [10, 15, 20, 30, 45, 60, 90];

/** A limit that only has to be long enough gets the next value that people would choose, too. */
const roundLimit = (ms: number): number =>
  1_000 * (roundSeconds.find((each) => each * 1_000 >= ms) ?? 60 * Math.ceil(ms / 60_000));

/** Rounds up to one significant digit. */
function roundCount(count: number): number {
  const step = 10 ** Math.floor(Math.log10(Math.max(1, count)));
  return Math.ceil(count / step) * step;
}

/** @param outageMs the longest outage that writes have to survive */
export const listConstraints = (values: Values, outageMs: number, situation: Situation): Constraint[] => [
  ...constrainCluster(values, situation),
  ...constrainProducers(values, outageMs, situation),
  ...constrainBackoffs(values),
  ...listCompanions(situation),
  ...(situation.library === 'java' ? constrainBlockingCalls(values, situation) : []),
  ...(situation.library === 'librdkafka' ? constrainLibrdkafka(values, situation) : []),
];

const deliveryTimeout = setting('producer', 'delivery.timeout.ms', 120_000);

/** In librdkafka, 0 means that there is no limit. */
const isDeliveryLimited = (situation: Situation): boolean =>
  situation.library !== 'kafkajs' && deliveryTimeout(situation).current > 0;

/** Whether the producer's default may be to retry without a limit, which any advised value would lower. */
function mayRetryForever({ library, version, seen, settings: { producer } }: Situation): boolean {
  const { hasUnknownRetries = false, hasEndlessIdempotentRetries } = getLibrary(library, version);
  if (!hasEndlessIdempotentRetries) return hasUnknownRetries;
  return !seen && producer?.retries === undefined && producer?.['enable.idempotence'] !== 'false';
}

/** The advice then has no value for the retries, although they may end before a failover does. */
export const hasUnknownRetries = (situation: Situation): boolean =>
  mayRetryForever(situation) && !isIdempotent(situation) && hasClient(situation, 'producer');

function constrainProducers(
  { producerBackoff, transaction }: Values,
  outageMs: number,
  situation: Situation,
): Constraint[] {
  const gain = 'Writes survive an outage instead of failing.';
  const cost = 'your service learns of a failed write later.';
  const lingerMs = Math.ceil(Number(situation.settings.producer?.['linger.ms']) || 0);
  const firstBackoffMs = setting('producer', 'retry.backoff.ms', 100)(situation).current;
  // Requests do not show the retries, so the advice can only assume the default.
  const keep = isService(situation) && !situation.hasClientFile ? ' If your value is higher, keep it.' : '';
  // These libraries all read the same name, so the value must also suit the shortest default backoff.
  const backoffMs = readsClientFile(situation.library)
    ? Math.min(100, firstBackoffMs, producerBackoff)
    : producerBackoff;
  const retries: Constraint = {
    find: findRetries,
    atLeast: Math.ceil(outageMs / Math.max(1, backoffMs)),
    round: roundCount,
    gain,
    cost: cost + keep,
    needs: ['retries'],
  };
  const limitMs = (situation.library === 'librdkafka' && transaction) || Infinity;
  const delivery: Constraint = {
    find: deliveryTimeout,
    atLeast: Math.min(respectMinimum(outageMs + lingerMs, deliveryTimeout(situation), situation), limitMs),
    round: (ms) => Math.min(roundLimit(ms), limitMs),
    gain,
    cost,
  };
  return [
    ...(mayRetryForever(situation) ? [] : [retries]),
    ...(isDeliveryLimited(situation) ? [delivery] : []),
  ];
}

const constrainBackoffs = (values: Values): Constraint[] =>
  (['producer', 'consumer'] as const).map((role) => ({
    find: setting(role, 'retry.backoff.ms', 100),
    atMost: values[`${role}Backoff`],
    gain: 'Retries sooner when Kafka is back.',
    cost: 'more retries during an outage.',
    needs: role === 'producer' ? ['retries'] : [],
  }));

const companionEffects: Record<CompanionKey, Effect & Pick<Constraint, 'needs'>> = {
  'metadata.max.age.ms': {
    gain: 'Finds the new leaders while a broker is silent.',
    cost: 'more metadata requests.',
  },
  'metadata.min.age.ms': {
    gain: 'Asks for the new leaders sooner.',
    cost: 'more metadata requests during an outage.',
  },
  'produce.timeout.ms': {
    gain: 'Gives up on a silent broker sooner.',
    cost: 'writes to a slow broker are retried.',
    needs: ['idempotence'],
  },
  'enable.api.versions': {
    gain: 'A new connection to a silent broker times out once instead of three times.',
    cost: 'the Kafka version that you configure in the client must suit your brokers.',
  },
  retries: {
    gain: 'Restarts the consumer sooner, which then finds its new coordinator.',
    cost: 'a repeated error of the handler causes a rebalance sooner.',
  },
};

/** The estimates for a silent broker assume these values. */
export function listCompanions(situation: Situation): Constraint[] {
  const { companions } = getRecovery(situation);
  return (['producer', 'consumer'] as const).flatMap((role) =>
    Object.entries(companions?.[role] ?? {}).map(([key, value]) => ({
      find: setting(role, key, value),
      ...companionEffects[key as CompanionKey],
      atMost: value,
    })),
  );
}

function constrainBlockingCalls(values: Values, situation: Situation): Constraint[] {
  const outlastFailover = (find: FindSetting, commits: string): Constraint => ({
    find,
    atLeast: Math.ceil(estimateSlowestWriteMs(values, situation)),
    round: roundLimit,
    gain: `The commit of ${commits} survives the failure of a broker instead of timing out.`,
    cost: 'your service is blocked for longer.',
    isDeliberate: isFarBelowDefault,
  });
  const offsets = outlastFailover(setting('consumer', 'default.api.timeout.ms', 60_000), 'offsets');
  if (!hasTransactions(situation)) return [offsets];
  return [offsets, outlastFailover(setting('producer', 'max.block.ms', 60_000), 'a transaction')];
}

function constrainLibrdkafka({ groupSession, transaction }: Values, situation: Situation): Constraint[] {
  const poll: Constraint = {
    find: setting('consumer', 'max.poll.interval.ms', 300_000),
    atLeast: findNewGroupProtocol(situation) === undefined ? groupSession : 0,
    gain: 'librdkafka refuses a value below the session timeout.',
    cost: 'a stuck consumer keeps its partitions for longer.',
  };
  const delivery: Constraint = {
    find: () => ({ ...deliveryTimeout(situation), isForTransactions: true }),
    atMost: transaction,
    gain: 'librdkafka refuses a value above the transaction timeout.',
    cost: 'none, because the transaction has expired by then.',
  };
  // librdkafka lowers its default by itself.
  const { producer } = situation.settings;
  const isWritten = (producer?.['message.timeout.ms'] ?? producer?.['delivery.timeout.ms']) !== undefined;
  return isWritten && mayHaveTransactions(situation) ? [poll, delivery] : [poll];
}

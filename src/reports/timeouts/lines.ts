/** Advised timeouts as lines that the team can paste into its files. */
import type { Change } from '../../analysis/timeouts/advise.ts';
import type { Situation } from '../../analysis/timeouts/situation.ts';
import { indent, wrapText } from '../../text/words.ts';

export type Syntax = Situation['library'] | 'spring';

/** In the order of applying them: limits and heartbeats before the sessions that need them. */
const titles = {
  zookeeper: 'ZooKeeper servers',
  broker: 'Brokers',
  controller: 'Controllers',
  producer: 'Producers',
  transactions: 'Producers with transactions, in addition',
  consumer: 'Consumers',
};

export function formatChanges(changes: readonly Change[], syntax: Syntax): string[] {
  const byPlace = Map.groupBy(changes, ({ role, isForTransactions }): string =>
    isForTransactions ? 'transactions' : role,
  );
  return Object.entries(titles).flatMap(([place, title]) => {
    const lines = byPlace.get(place)?.map((change) => formatChange(change, syntax));
    return lines === undefined ? [] : `${title}\n${indent(lines.join('\n'))}`;
  });
}

function formatChange(change: Change, syntax: Syntax): string {
  const { role, name, value, current, gain, cost } = change;
  const comment = (sign: string, ...more: string[]): string =>
    wrapText([`Was ${current}.`, gain, `Cost: ${cost}`, ...more].join(' '), 75)
      .map((line) => `${sign} ${line}\n`)
      .join('');
  const isOfClient = role === 'producer' || role === 'consumer';
  if (isOfClient && syntax === 'kafkajs')
    return `${comment('//', `Set it in ${findKafkajsPlace(change)}.`)}${name}: ${value},`;
  const prefix = isOfClient && syntax === 'spring' ? `spring.kafka.${role}.properties.` : '';
  return `${comment('#')}${prefix}${name}=${value}`;
}

function findKafkajsPlace({ role, key, name }: Change): string {
  if (name === 'requestTimeout' || name === 'connectionTimeout') return 'new Kafka()';
  return key.startsWith('retr') ? `the option "retry" of kafka.${role}()` : `kafka.${role}()`;
}

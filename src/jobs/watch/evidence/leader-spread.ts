/**
 * Names an uneven spread of leaders after the change. It is no failure: by default, Kafka moves the leaders
 * back within five minutes.
 */

import type { Partition } from '../../../model/cluster/partitions.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { PolledState } from '../../../model/history/cluster-state.ts';
import { isWrittenByUser, listNames, nameBrokers } from '../names.ts';
import type { Finding } from './finding.ts';

export function compareLeaders(
  before: PolledState,
  after: PolledState,
  isAllowed: (topic: string) => boolean,
): Finding[] {
  const [was, is] = [before, after].map(({ partitions }) =>
    [...partitions.values()].filter((each) => isWrittenByUser(each, isAllowed)),
  ) as [Partition[], Partition[]];
  const findLeaders = (partitions: readonly Partition[] = []) =>
    new Set(partitions.flatMap(({ leader }) => leader ?? []));
  const topicsBefore = Map.groupBy(was, ({ topic }) => topic);
  const gathered = [...Map.groupBy(is, ({ topic }) => topic)]
    .filter(([topic, all]) => findLeaders(all).size === 1 && findLeaders(topicsBefore.get(topic)).size > 1)
    .map(([topic, all]) => ({ topic, broker: [...findLeaders(all)][0]! }));
  // A broker that was drained is not the preferred leader of any partition.
  const preferred = new Set(is.map(({ replicas }) => replicas[0]!));
  const idle = [...findLeaders(was).difference(findLeaders(is))]
    .filter((id) => after.brokers.has(id) && preferred.has(id))
    .sort((a, b) => a - b);
  const texts = [
    ...Array.from(
      Map.groupBy(gathered, ({ broker }) => broker),
      ([broker, same]) =>
        `all leaders of ${listNames(same.map(({ topic }) => topic))} are on ${nameBroker(broker)}`,
    ),
    ...(idle.length === 0
      ? []
      : [`${nameBrokers(idle)} no longer ${idle.length > 1 ? 'lead' : 'leads'} any of your partitions`]),
  ];
  const statement = 'leader-spread';
  if (texts.length === 0) return [{ statement, state: 'proved', text: '' }];
  const text = `${texts.join('; ')} (a preferred leader election moves the leaders back)`;
  return [{ statement, state: 'noted', text }];
}

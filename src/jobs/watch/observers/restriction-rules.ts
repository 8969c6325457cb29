/**
 * Which changes of settings, ACLs and quotas can stop a client. No other change is blamed for a batch job
 * that happens to end at the same time.
 */

import type { Config } from '../../../kafka/requests/configuration.ts';
import { type AclRule, formatAcl, type Inventory, subtractAcls } from '../../../model/cluster/description.ts';
import type { StoredRestriction } from '../events.ts';
import type { Traffic } from '../evidence/restrictions.ts';

export interface Restriction extends Omit<StoredRestriction, 'stops'> {
  text: string;
  canStop(traffic: Traffic): boolean;
}

const isLower = (was: string, is: string): boolean => Number(is) < Number(was);

/** The settings by which a leader rejects records, with their names for a topic and for a broker. */
export const recordChecks = [
  { topic: 'max.message.bytes', broker: 'message.max.bytes', isStricter: isLower },
  ...['before', 'after', 'difference'].map((side) => ({
    topic: `message.timestamp.${side}.max.ms`,
    broker: `log.message.timestamp.${side}.max.ms`,
    isStricter: isLower,
  })),
  {
    topic: 'cleanup.policy',
    broker: 'log.cleanup.policy',
    // A compacted topic rejects records without a key.
    isStricter: (was: string, is: string): boolean => is.includes('compact') && !was.includes('compact'),
  },
];

/**
 * @param owner the name of the topic or the broker
 * @param appliesTo whether a topic takes one of its settings from this owner
 */
export function compareSettings(
  level: 'topic' | 'broker',
  owner: string,
  [before, now]: readonly [Config | undefined, Config],
  appliesTo: (topic: string, key: string) => boolean,
): Restriction[] {
  return recordChecks.flatMap((check): Restriction[] => {
    const key = check[level];
    const [was, is] = [before?.get(key), now.get(key)];
    if (!was?.value || !is?.value || !check.isStricter(was.value, is.value)) return [];
    // A new default comes with an upgrade, and so with an election.
    if (was.isDefault && is.isDefault) return [];
    if (level === 'topic' && !was.isOverridden && !is.isOverridden) return [];
    const canStop = ({ topic, group }: Traffic): boolean =>
      group === undefined && appliesTo(topic, check.topic);
    const text = `${key} of ${owner} changed from ${was.value} to ${is.value}`;
    return [{ kind: 'setting', text, canStop, isTargeted: true }];
  });
}

export function compareQuotas(before: Inventory['quotas'], now: Inventory['quotas']): Restriction[] {
  return Object.entries(now).flatMap(([entity, quotas]) =>
    Object.entries(quotas)
      .filter(([key, value]) => Number(value) < Number(before[entity]?.[key] ?? Infinity))
      .map(
        ([key, value]): Restriction => ({
          kind: 'quota',
          text: `the quota ${key} of ${entity} was set to ${value}`,
          canStop: ({ group }) =>
            [
              'request_percentage',
              group === undefined ? 'producer_byte_rate' : 'consumer_byte_rate',
            ].includes(key),
          isTargeted: false,
        }),
      ),
  );
}

function isAbout(
  { resourceType: type, resourceName: name, patternType }: AclRule,
  { topic, group }: Traffic,
): boolean {
  if (type === 'TRANSACTIONAL_ID') return group === undefined;
  const used = { TOPIC: topic, GROUP: group }[type];
  return (
    used !== undefined && (patternType === 'PREFIXED' ? used.startsWith(name) : [used, '*'].includes(name))
  );
}

const isDecisive = (acl: AclRule, traffic: Traffic): boolean =>
  isAbout(acl, traffic) && ['ALL', traffic.group === undefined ? 'WRITE' : 'READ'].includes(acl.operation);

export function compareAcls(before: readonly AclRule[], now: readonly AclRule[]): Restriction[] {
  const removed = new Set(subtractAcls(before, now));
  const nameClient = ({ principal, host }: AclRule): string => `${principal} ${host}`;
  const present = Map.groupBy(now, nameClient);
  return [...removed, ...subtractAcls(now, before)].flatMap((acl): Restriction | [] => {
    const isRemoved = removed.has(acl);
    const common = {
      kind: 'acl',
      text: `ACL ${formatAcl(acl)} was ${isRemoved ? 'removed' : 'added'}`,
      isTargeted: acl.resourceType !== 'TRANSACTIONAL_ID' && acl.resourceName !== '*',
    } as const;
    if (acl.permission === 'DENY')
      return isRemoved ? [] : { ...common, canStop: (each) => isDecisive(acl, each) };
    const isStillAllowed = (traffic: Traffic): boolean =>
      (present.get(nameClient(acl)) ?? []).some(
        (each) =>
          each.permission === 'ALLOW' && each.resourceType === acl.resourceType && isDecisive(each, traffic),
      );
    if (isRemoved) return { ...common, canStop: (each) => isDecisive(acl, each) && !isStillAllowed(each) };
    // With allow.everyone.if.no.acl.found, the first ACL of a resource locks everybody else out.
    const isFirst = (traffic: Traffic): boolean =>
      isAbout(acl, traffic) &&
      !before.some((each) => each.resourceType === acl.resourceType && isAbout(each, traffic));
    return { ...common, canStop: isFirst, isTargeted: false };
  });
}

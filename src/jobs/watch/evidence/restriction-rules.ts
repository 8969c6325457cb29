/**
 * Which changes of settings, ACLs and quotas can stop a client. No other change is blamed for a batch job
 * that happens to end at the same time.
 */
import type { Config } from '../../../kafka/requests/configuration.ts';
import type { Inventory } from '../../../kafka/requests/inventory.ts';

/** The producers of a topic, or a group that reads it. */
export interface Traffic {
  topic: string;
  group?: string;
}

export interface Restriction {
  kind: 'setting' | 'acl' | 'quota';
  /** Such as "message.max.bytes of broker-1 changed from 1048588 to 500". */
  text: string;
  canStop(traffic: Traffic): boolean;
  /** False if it may be meant for other clients: Kafka does not say who uses a topic. */
  isTargeted: boolean;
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

type Acl = Record<'text' | 'client' | 'effect' | 'operation' | 'type' | 'name' | 'pattern', string>;

/** The inverse of `describeAcl`. */
const aclPattern =
  /^(?<text>(?<client>.+) (?<effect>ALLOW|DENY) (?<operation>\w+) on (?<type>\w+) (?<name>.+) \((?<pattern>\w+)\))$/;
const parseAcls = (texts: Iterable<string>): Acl[] =>
  [...texts].flatMap((text) => (aclPattern.exec(text)?.groups as Acl | undefined) ?? []);

function isAbout({ type, name, pattern }: Acl, { topic, group }: Traffic): boolean {
  if (type === 'TRANSACTIONAL_ID') return group === undefined;
  const used = { TOPIC: topic, GROUP: group }[type];
  return used !== undefined && (pattern === 'PREFIXED' ? used.startsWith(name) : [used, '*'].includes(name));
}

const isDecisive = (acl: Acl, traffic: Traffic): boolean =>
  isAbout(acl, traffic) && ['ALL', traffic.group === undefined ? 'WRITE' : 'READ'].includes(acl.operation);

export function compareAcls(before: readonly string[], now: readonly string[]): Restriction[] {
  const known = new Set(before);
  const changed = parseAcls(known.symmetricDifference(new Set(now)));
  if (changed.length === 0) return [];
  const [old, present] = [parseAcls(before), Map.groupBy(parseAcls(now), ({ client }) => client)];
  return changed.flatMap((acl): Restriction | [] => {
    const isRemoved = known.has(acl.text);
    const common = {
      kind: 'acl',
      text: `ACL ${acl.text} was ${isRemoved ? 'removed' : 'added'}`,
      isTargeted: acl.type !== 'TRANSACTIONAL_ID' && acl.name !== '*',
    } as const;
    if (acl.effect === 'DENY')
      return isRemoved ? [] : { ...common, canStop: (each) => isDecisive(acl, each) };
    const isStillAllowed = (traffic: Traffic): boolean =>
      (present.get(acl.client) ?? []).some(
        (each) => each.effect === 'ALLOW' && each.type === acl.type && isDecisive(each, traffic),
      );
    if (isRemoved) return { ...common, canStop: (each) => isDecisive(acl, each) && !isStillAllowed(each) };
    // With allow.everyone.if.no.acl.found, the first ACL of a resource locks everybody else out.
    const isFirst = (traffic: Traffic): boolean =>
      isAbout(acl, traffic) && !old.some((each) => each.type === acl.type && isAbout(each, traffic));
    return { ...common, canStop: isFirst, isTargeted: false };
  });
}

/**
 * Changes the dynamic configuration of the topic under test or of all brokers, like an administrator who
 * trades consistency for availability in an emergency.
 *
 * The effect is proven when every live broker reports the new value, which takes up to a second. The
 * consequences may take longer: after unclean leader election is enabled, it happens at once in ZooKeeper
 * mode, but only within five minutes in KRaft. With eligible leader replicas (new clusters since Kafka 4.1)
 * Kafka itself sets min.insync.replicas for all brokers, so the healing restores that value.
 */
import { z } from 'zod';
import { EnvironmentError, UsageError } from '../base/errors.ts';
import { maskSetting } from '../base/secrets/mask-settings.ts';
import type { Admin } from '../kafka/requests/admin.ts';
import { registeredBrokers } from '../kafka/requests/administration.ts';
import { alterConfig, type ConfigResource, describeConfig } from '../kafka/requests/configuration.ts';
import { ifPossible } from '../kafka/requests/request.ts';
import type { Evidence } from '../model/history/entry.ts';
import { applyDamage } from './damage.ts';
import { defineFault } from './fault.ts';
import { storedChange } from './stored-change.ts';

const values = z.record(z.string(), z.string());
const notSet = 'not set';

export const reconfigure = defineFault({
  kind: 'reconfigure',
  summary: 'changes dynamic topic or broker settings; healed by restoring the previous values',
  leavesTraces: true,
  target: 'cluster',
  needs: [],
  parameters: z
    .strictObject({
      topic: values
        .optional()
        .describe(
          'settings to change on the topic under test; at least one of `topic` and `brokers` is required',
        ),
      brokers: values
        .optional()
        .describe('settings to change on all brokers; at least one of `topic` and `brokers` is required'),
    })
    .refine(({ topic, brokers }) => Object.keys({ ...topic, ...brokers }).length > 0, {
      error: 'needs at least one setting in "topic" or "brokers"',
    }),
  needsFor: ({ brokers }) => (brokers ? ['watchdog'] : []),
  explainHarm: ({ brokers }) => brokers && 'it changes the configuration of all brokers',
  sparesService: (parameters) => !('brokers' in parameters),
  async inject({ cluster, admin, topic, signal }, _, parameters) {
    const changes = [
      ...(await planChanges(admin, 'topic', { topic }, parameters.topic)),
      ...(await planChanges(admin, 'brokers', 'all-brokers', parameters.brokers)),
    ];
    if (changes.every(({ before, wanted }) => before === wanted)) {
      throw new EnvironmentError(
        `there is nothing to change, because the cluster already has these values: ${changes.map(formatChange).join(', ')}`,
      );
    }
    const repairs = [...Map.groupBy(changes, ({ resource }) => resource)].map(([resource, own]) => ({
      do: 'configure' as const,
      resource,
      values: Object.fromEntries(own.map(({ key, override }) => [key, override])),
    }));
    return applyDamage(signal, {
      effect: `every broker reports ${changes.map(formatChange).join(', ')}`,
      ...storedChange({ cluster, admin }, repairs, () => applyChanges(admin, changes)),
      async proveEffect() {
        const facts: Evidence = {};
        for (const { of, resource, key, before, wanted } of changes) {
          if ((await readValue(admin, resource, key)) !== wanted) return undefined;
          Object.assign(facts, { [`${of} ${key} before`]: before, [`${of} ${key}`]: wanted });
        }
        return facts;
      },
      async proveHealed() {
        const facts: Evidence = {};
        for (const { of, resource, key, before, override } of changes) {
          // A broker may not answer yet because of another fault.
          const now = await ifPossible(readValue(admin, resource, key));
          if (now !== before) return undefined;
          if ((await ifPossible(readOverride(admin, resource, key))) !== override) return undefined;
          facts[`${of} ${key}`] = now;
        }
        return facts;
      },
    });
  },
});

type ChangedResource = { topic: string } | 'all-brokers';

interface Change {
  of: string;
  resource: ChangedResource;
  key: string;
  wanted: string;
  /** The earlier value from any source, including defaults; `notSet` if there was none. */
  before: string;
  /** The earlier dynamic value of this resource, or null. */
  override: string | null;
}

async function planChanges(
  admin: Admin,
  of: string,
  resource: ChangedResource,
  wanted: Readonly<Record<string, string>> = {},
): Promise<Change[]> {
  const changes = Object.entries(wanted).map(async ([key, value]) => {
    const before = await readValue(admin, resource, key);
    // Kafka accepts unknown keys of brokers and ignores them.
    if (before === notSet && !(resource === 'all-brokers' && (await isListedOnlyWhileSet(admin, key)))) {
      throw new UsageError(
        `Kafka has no ${resource === 'all-brokers' ? 'broker' : 'topic'} setting "${key}"`,
      );
    }
    return { of, resource, key, wanted: value, before, override: await readOverride(admin, resource, key) };
  });
  return await Promise.all(changes);
}

/** These have no default, and server.properties cannot set them. */
const replicationThrottles: readonly string[] = [
  'leader.replication.throttled.rate',
  'follower.replication.throttled.rate',
  'replica.alter.log.dirs.io.max.bytes.per.second',
];

/**
 * Whether brokers know the key although DescribeConfigs omits it: a throttle, or a setting of one listener.
 */
async function isListedOnlyWhileSet(admin: Admin, key: string): Promise<boolean> {
  const withoutListener = /^listener\.name\.[^.]+\.(.+)$/.exec(key)?.[1];
  if (withoutListener === undefined) return replicationThrottles.includes(key);
  return (await readValue(admin, 'all-brokers', withoutListener)) !== notSet;
}

/** Sets all keys, with one request for each resource. */
async function applyChanges(admin: Admin, changes: readonly Change[]): Promise<void> {
  for (const [resource, own] of Map.groupBy(changes, (each) => each.resource)) {
    await alterConfig(admin, resource, Object.fromEntries(own.map(({ key, wanted }) => [key, wanted])));
  }
}

/** Returns the value that the live brokers report. If they differ, joins the values with "or". */
async function readValue(admin: Admin, resource: ConfigResource, key: string): Promise<string> {
  const views = (await registeredBrokers(admin)).map((broker) =>
    resource === 'all-brokers' ? describeConfig(admin, { broker }) : describeConfig(admin, resource, broker),
  );
  const found = (await Promise.all(views)).map((view) => view.get(key));
  return [...new Set(found.map((each) => (each === undefined ? notSet : String(each.value))))].join(' or ');
}

async function readOverride(admin: Admin, resource: ConfigResource, key: string): Promise<string | null> {
  const found = (await describeConfig(admin, resource)).get(key);
  return found?.isOverridden ? found.value : null;
}

function formatChange({ key, wanted }: Change): string {
  return `${key}=${maskSetting(key, wanted)}`;
}

/** Session timeouts that pass every check of a setting, but that the cluster then does not grant. */
import { hasZooKeeper } from '../../model/cluster/group-protocol.ts';
import type { Mode } from '../../model/cluster/mode.ts';
import { defaultTickMs, sessionKeys } from '../../model/cluster/session.ts';
import type { Settings } from '../../model/cluster/settings.ts';

/** Each limit has its setting, as `--set` names it, and its default. */
type Limits = Record<'min' | 'max', readonly [role: 'broker' | 'zookeeper', key: string, defaultMs: number]>;

const groupLimits: Limits = {
  min: ['broker', 'group.min.session.timeout.ms', 6_000],
  max: ['broker', 'group.max.session.timeout.ms', 1_800_000],
};

/** @returns a sentence with a remedy for each such timeout of a test cluster */
export function listUngrantedSessions({ mode, settings }: { mode: Mode; settings: Settings }): string[] {
  const explain = (what: string, written: string | undefined, { min, max }: Limits): string[] => {
    const read = ([role, key, defaultMs]: Limits['min']): number =>
      Number(settings[role]?.[key] ?? defaultMs);
    const passed = Number(written) < read(min) ? min : Number(written) > read(max) ? max : undefined;
    if (passed === undefined) return [];
    const [role, key] = passed;
    return [
      `${what}=${written}, because ${key} is ${read(passed)}; if your cluster allows this value, add --set ${role}:${key}=${written}`,
    ];
  };
  const tickMs = Number(settings.zookeeper?.[sessionKeys.tick] ?? defaultTickMs);
  const ofBrokers = hasZooKeeper(mode) ? settings.broker?.[sessionKeys.zooKeeper] : undefined;
  return [
    ...explain(`ZooKeeper does not grant ${sessionKeys.zooKeeper}`, ofBrokers, {
      min: ['zookeeper', 'minSessionTimeout', 2 * tickMs],
      max: ['zookeeper', 'maxSessionTimeout', 20 * tickMs],
    }),
    ...explain(
      'brokers refuse consumers with session.timeout.ms',
      settings.consumer?.['session.timeout.ms'],
      groupLimits,
    ),
  ];
}

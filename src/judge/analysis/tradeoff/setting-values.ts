import type { Run } from '../../formats/run-json.ts';
import type { Sweep } from '../../formats/suite-json.ts';

export interface SettingValue {
  /** A role of nodes, or `topic`, `producer`, `consumer`. */
  role: string;
  key: string;
  value: string;
  /** What the nodes report, if that differs: ZooKeeper limits session timeouts to 2 to 20 ticks. */
  effective?: string;
}

/** Reads `role:key=value`. */
export function parseSetting(text: string): SettingValue {
  const [, role = '', key = '', value = ''] = /^([^:]*):([^=]*)=(.*)$/s.exec(text) ?? [];
  return { role, key, value };
}

/** The settings of a point in the order of the axes, with their effective values. */
export function readSettings(
  set: readonly string[],
  { axes }: Pick<Sweep, 'axes'>,
  runs: readonly Run[],
): SettingValue[] {
  const all = set.map(parseSetting);
  const onAxes = axes.flatMap(({ setting }) => all.filter(({ role, key }) => `${role}:${key}` === setting));
  return [...onAxes, ...all.filter((each) => !onAxes.includes(each))].map((setting) => {
    const effective = runs.map((run) => effectiveValue(run, setting)).find((value) => value !== undefined);
    return effective === undefined || effective === setting.value ? setting : { ...setting, effective };
  });
}

/**
 * Only nodes of the role count: brokers report `broker.session.timeout.ms` too, but only the controllers'
 * value has an effect.
 */
function effectiveValue({ cluster }: Run, { role, key }: SettingValue): string | undefined {
  return cluster.nodes
    .filter(({ roles }) => roles.includes(role))
    .map(({ name }) => cluster.effectiveConfig[name]?.[key])
    .find((value) => typeof value === 'string');
}

/** "6000", or "3000 (effective: 4000)". */
export function formatValue({ value, effective }: SettingValue): string {
  return effective === undefined ? value : `${value} (effective: ${effective})`;
}

/** With a value below these defaults, followers leave the ISR sooner. */
const isrTimeouts: Readonly<Record<string, number>> = {
  'broker.session.timeout.ms': 9_000,
  'zookeeper.session.timeout.ms': 18_000,
  'replica.lag.time.max.ms': 30_000,
};

/** Such a value is safe only with certain topics and producers, which a sweep does not know. */
export const needsSafeguard = ({ key, value }: SettingValue): boolean =>
  Number(value) < (isrTimeouts[key] ?? 0);

export function isSameSet(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((each) => other.includes(each));
}

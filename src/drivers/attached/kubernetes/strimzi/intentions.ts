/** What the team asks for in Strimzi's resources. */
import type { Kafka, NodePool } from './resources.ts';

/** @param value of a dynamic broker setting: undefined if it was deleted, and null if it is sensitive */
export type SettingTest = (key: string, value: string | number | null | undefined) => boolean;

/** The operator applies `spec.kafka.config` as dynamic settings wherever Kafka allows that. */
export function matchRequestedSettings(before: Kafka, after: Kafka): SettingTest {
  const normalize = (value: unknown): string => String(value).replaceAll(/\s/g, '').toLowerCase();
  return (key, value) => {
    const wanted = after.spec.kafka.config?.[key];
    if (wanted === undefined) return before.spec.kafka.config?.[key] !== undefined;
    return value == null || normalize(value) === normalize(wanted) || Number(value) === Number(wanted);
  };
}

/** The ids of the nodes that must not have replicas, because they are to be removed or to be no brokers. */
export const listLeavingNodes = (pools: readonly NodePool[]): number[] =>
  pools.flatMap(({ metadata, spec, status }) => {
    const ids = (status?.nodeIds ?? []).toSorted((a, b) => b - a);
    if (spec?.roles?.includes('broker') === false) return ids;
    const named = metadata.annotations?.['strimzi.io/remove-node-ids']?.match(/\d+/g)?.map(Number) ?? [];
    const inOrder = new Set([...named.filter((id) => ids.includes(id)), ...ids]);
    return [...inOrder].slice(0, Math.max(0, ids.length - (spec?.replicas ?? Infinity)));
  });

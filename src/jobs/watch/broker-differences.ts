import { sort } from 'd3-array';
import { compareProperties, type Difference } from '../../kafka/requests/compare-inventory.ts';
import type { ClusterDescription } from '../../model/cluster/description.ts';
import { nameBroker } from '../../model/cluster/watched.ts';
import { nameBrokers } from './names.ts';

/** "3.9", or "4.3 on broker-1 and 3.9 on broker-2, broker-3". */
function describeVersions({ brokers }: ClusterDescription): { text: string; isMixed: boolean } {
  const ids = sort(brokers.keys());
  const byRelease = [...Map.groupBy(ids, (id) => brokers.get(id)!.release)];
  if (byRelease.length === 1) return { text: byRelease[0]![0], isMixed: false };
  return {
    text: byRelease.map(([release, same]) => `${release} on ${nameBrokers(same)}`).join(' and '),
    isMixed: true,
  };
}

function compareVersions(before: ClusterDescription, after: ClusterDescription): string[] {
  const [was, is] = [describeVersions(before), describeVersions(after)];
  return was.text === is.text || is.isMixed
    ? []
    : [`the Kafka version changed from ${was.text} to ${is.text}`];
}

/** Such as after a script that has skipped a broker. */
export function findMixedVersions(before: ClusterDescription, after: ClusterDescription): Difference[] {
  const { text, isMixed } = describeVersions(after);
  const brokers = [...after.brokers].flatMap(([id, { release }]) => [nameBroker(id), release]);
  return isMixed && text !== describeVersions(before).text
    ? [{ text: `the brokers have different versions: ${text}`, terms: ['versions', ...brokers] }]
    : [];
}

/** Eligible leader replicas replace the value in the brokers' files with that of the controllers. */
export function findLoweredMinIsr(before: ClusterDescription, after: ClusterDescription): Difference[] {
  const property = 'min.insync.replicas';
  const [was = 1, is = 1] = [before, after].map(({ brokers, brokerConfigs }) => {
    const values = Array.from(brokers, ([id, { settings }]) => {
      const effective = { ...settings, ...brokerConfigs['all brokers'], ...brokerConfigs[`broker ${id}`] };
      return Number(effective[property] ?? 1);
    });
    return Math.max(...values);
  });
  const text = `the feature upgrade lowered the brokers' ${property} from ${was} to ${is}`;
  return is < was ? [{ text, property }] : [];
}

/**
 * A restart with other settings is a usual change, so they are only listed. Brokers with the same difference
 * share a text.
 */
export function compareBrokers(before: ClusterDescription, after: ClusterDescription): string[] {
  const findOnlyIn = (one: ClusterDescription, other: ClusterDescription) =>
    sort(one.brokers.keys()).filter((id) => !other.brokers.has(id));
  const [added, removed] = [findOnlyIn(after, before), findOnlyIn(before, after)];
  const settings = [...before.brokers].flatMap(([id, { settings }]) =>
    compareProperties(settings, after.brokers.get(id)?.settings ?? settings).map(({ text }) => ({
      id,
      text,
    })),
  );
  const features = compareProperties(Object.fromEntries(before.features), Object.fromEntries(after.features));
  return [
    ...compareVersions(before, after),
    ...features.map(({ text }) => `feature ${text}`),
    ...(added.length === 0 ? [] : [`added: ${nameBrokers(added)}`]),
    ...(removed.length === 0 ? [] : [`gone: ${nameBrokers(removed)}`]),
    ...Array.from(
      Map.groupBy(settings, ({ text }) => text),
      ([text, same]) =>
        `${same.length === after.brokers.size ? 'all brokers' : nameBrokers(sort(same.map(({ id }) => id)))}: ${text}`,
    ),
  ];
}

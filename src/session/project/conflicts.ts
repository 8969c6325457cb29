/** Which values of the project file give way, because they contradict what the user asked for. */

import { chooseKafkaVersion, explainUnsupported, type Mode } from '../../model/cluster/mode.ts';
import { installedExtensions } from '../extension.ts';
import type { Values } from '../options/setup-use.ts';
import { bothModes, clusterSetup, testCluster } from '../options/shared-options.ts';

export const omit = (values: Values, names: readonly string[]): Values =>
  Object.fromEntries(Object.entries(values).filter(([name]) => !names.includes(name)));

/** An option replaces these, besides itself. */
const replaces: Readonly<Record<string, readonly string[]>> = {
  experiment: ['suite', 'study'],
  against: ['study'],
  study: ['against', 'measure'],
  kafka: ['image'],
  image: ['kafka'],
  since: ['keep', 'explain'],
  keep: ['since'],
  explain: ['since', 'json'],
  json: ['explain'],
  // The earlier results are those of another cluster.
  cluster: ['since'],
  to: ['then', 'toImage'],
  // biome-ignore lint/suspicious/noThenProperty: a list is no function, so nothing waits for it
  then: ['toImage'],
};

/** Returns the values of `lower` that remain valid beside those of `upper`, which have precedence. */
export function giveWay(lower: Values, upper: Values): Values {
  const names = Object.keys(upper).flatMap((name) =>
    upper[name] === undefined ? [] : (replaces[name] ?? []),
  );
  if (upper.set?.some((each) => each.startsWith('cluster:security='))) names.push('security');
  if (!canRun(upper, lower)) names.push('kafka', 'image');
  if (!canRun(lower, upper)) names.push('mode');
  for (const each of installedExtensions) names.push(...(each.listReplacedValues?.(upper, lower) ?? []));
  return omit(lower, names);
}

/** An invalid version counts as fitting, so that the command reports it. */
function canRun({ mode = [] }: Values, { kafka, from, image }: Values): boolean {
  const version = kafka ?? from ?? chooseKafkaVersion(mode, image);
  const supports = (each: Mode): boolean => explainUnsupported(each, version) === undefined;
  return !supports('kraft') || mode.every(supports);
}

/** In an existing cluster, only typed options may change how it is tested. */
export function fitToExistingCluster(values: Values): Values {
  return omit(values, [
    ...Object.keys({ ...bothModes, ...testCluster, ...clusterSetup }),
    ...['keep', 'parallel', 'clusters'],
  ]);
}

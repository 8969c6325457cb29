/** Which values of the project file give way, because they contradict what the user asked for. */

import { chooseKafkaVersion, explainUnsupported, type Mode } from '../../model/cluster/mode.ts';
import { installedExtensions } from '../extension.ts';
import type { Values } from '../options/setup-use.ts';
import {
  bothModes,
  clusterSetup,
  serviceOptions,
  serviceRecords,
  testCluster,
} from '../options/shared-options.ts';

export const omit = (values: Values, names: readonly string[]): Values =>
  Object.fromEntries(Object.entries(values).filter(([name]) => !names.includes(name)));

const ofRecords = Object.keys(serviceRecords);
const ofCompose = ['compose', 'composeUp', 'service', 'store', 'dependency'];
const ofService = Object.keys(serviceOptions);

/** An option replaces these, besides itself. */
const replaces: Readonly<Record<string, readonly string[]>> = {
  experiment: ['suite', 'study'],
  against: ['study'],
  study: ['against', 'measure'],
  kafka: ['image'],
  image: ['kafka'],
  builtInService: [...ofService, ...ofRecords],
  serviceCommand: ['builtInService', 'parallel', 'service'],
  compose: ['builtInService', 'serviceHealth'],
  input: ['builtInService', 'inputCommand'],
  inputCommand: ['builtInService', 'input'],
  output: ['outputCommand'],
  outputCommand: ['output'],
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
  // A command keeps a project that has only its databases. Without the copy, it would reach the original.
  if (upper.serviceCommand && lower.service && !upper.compose) names.push(...ofCompose);
  if (upper.service && (upper.compose ?? lower.compose)) names.push(...ofService);
  const input = upper.input ?? upper.inputCommand;
  // Together they describe another service.
  if (upper.serviceCommand && upper.serviceHealth && !input) names.push(...ofRecords);
  if (upper.serviceCommand && input) names.push('serviceHealth');
  // A topic returns no id.
  if (upper.input && !String(upper.input).includes('://')) names.push('returnedId');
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

/** In an existing cluster, only typed options may start a service or add traffic. */
export function fitToExistingCluster(values: Values, typed: Values): Values {
  return omit(values, [
    ...Object.keys({ ...bothModes, ...testCluster, ...clusterSetup }),
    ...['keep', 'parallel', 'clusters'],
    ...ofService,
    ...ofCompose,
    'afterStart',
    ...((typed.input ?? typed.inputCommand) === undefined ? ofRecords : ['output', 'outputCommand']),
  ]);
}

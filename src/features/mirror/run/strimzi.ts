/** Translates Strimzi's KafkaMirrorMaker2, in v1beta2 or v1, into the settings of a dedicated MirrorMaker. */
import { z } from 'zod';
import { UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import { parseYaml } from '../../../base/text/parse-yaml.ts';
import { configValue, findResources } from '../../../kafka/setup/strimzi/resources.ts';
import { optionalMap, parseResource } from '../../../kafka/setup/yaml-fields.ts';
import { type MirrorFile, mirrorVersion } from './options.ts';
import type { Properties } from './properties.ts';

/** Kubernetes removes a key without a value. Only these two are often set to an empty text. */
const configSchema = optionalMap(
  z
    .record(z.string(), configValue)
    .transform((config) =>
      Object.fromEntries(
        Object.entries(config).filter(([key, value]) => value || /\.(separator|alias)$/.test(key)),
      ),
    ),
);
const cluster = z.object({ alias: z.string().min(1), config: configSchema });
/** `sourceConnector:` without a value is no connector, but `sourceConnector: {}` is one. */
const connector = optionalMap(
  z.object({
    tasksMax: z.string().optional(),
    state: z.string().optional(),
    pause: z.string().optional(),
    config: configSchema,
  }),
);
const mirror = z.object({
  source: optionalMap(cluster),
  sourceCluster: z.string().optional(),
  targetCluster: z.string().optional(),
  sourceConnector: connector,
  checkpointConnector: connector,
  heartbeatConnector: connector,
  topicsPattern: z.string().optional(),
  groupsPattern: z.string().optional(),
  topicsExcludePattern: z.string().optional(),
  groupsExcludePattern: z.string().optional(),
});
const resource = z.object({
  spec: z.object({
    version: mirrorVersion.optional(),
    target: optionalMap(cluster),
    connectCluster: z.string().optional(),
    clusters: z.array(cluster).default([]),
    mirrors: z.array(mirror).min(1),
  }),
});
type StrimziMirror = z.output<typeof mirror>;

/** @throws UsageError with the line or the field of the first problem */
export function readStrimziMirrors(text: string, say: Say): MirrorFile[] {
  const [first, ...others] = findResources(parseYaml(text, { isYaml11: true }), 'KafkaMirrorMaker2')
    .map((each) => parseResource(resource, each).spec)
    .flatMap((spec) => spec.mirrors.map((flow) => ({ spec, flow })));
  if (first === undefined)
    throw new UsageError(
      'the file has no KafkaMirrorMaker2 of Strimzi; to test the settings of a connector, write them into an mm2.properties as SOURCE->TARGET.KEY',
    );
  const tested = translateFlow(first.spec, first.flow, say);
  if (others.length > 0)
    say(`there are several mirrors; the run tests only ${tested.source}->${tested.target}`);
  // Of the other flows, it matters only which records they copy.
  const copying = others
    .filter(({ flow }) => flow.sourceConnector !== undefined && !isSuspended(flow.sourceConnector))
    .map(({ spec, flow }) => translateFlow(spec, { ...flow, checkpointConnector: undefined }, () => {}));
  return [tested, ...copying];
}

const isSuspended = ({ state = 'running', pause }: z.output<typeof connector> = {}): boolean =>
  state !== 'running' || pause === 'true';

function translateFlow(spec: z.output<typeof resource>['spec'], flow: StrimziMirror, say: Say): MirrorFile {
  const findCluster = (alias: string | undefined) => spec.clusters.find((each) => each.alias === alias);
  const source = flow.source ?? findCluster(flow.sourceCluster);
  const target = spec.target ?? findCluster(flow.targetCluster ?? spec.connectCluster);
  if (source === undefined || target === undefined)
    throw new UsageError(`spec.mirrors: the ${source ? 'target' : 'source'} cluster is not defined`);
  const name = `${source.alias}->${target.alias}`;
  const settings = {
    ...addPrefix(`${target.alias}.`, target.config),
    ...addPrefix(`${name}.source.cluster.`, source.config),
    ...addPrefix(`${name}.`, mergeConnectors(flow, say)),
    // Connect always has this server. A dedicated MirrorMaker needs it for exactly-once.
    ...(target.config?.['exactly.once.source.support'] && { 'dedicated.mode.enable.internal.rest': 'true' }),
  };
  return { version: spec.version, source: source.alias, target: target.alias, settings, file: 'strimzi' };
}

const addPrefix = (prefix: string, config: Properties = {}): Properties =>
  Object.fromEntries(Object.entries(config).map(([key, value]) => [prefix + key, value]));

const connectorNames = ['sourceConnector', 'checkpointConnector', 'heartbeatConnector'] as const;
const ofCheckpoints = /^(sync\.group\.offsets|emit\.checkpoints|refresh\.groups|checkpoints\.topic|groups)\./;
/** Each connector has its own copy of these, and offsets are lost if the copies differ. */
const sharedDefaults: Properties = {
  'replication.policy.class': 'DefaultReplicationPolicy',
  'replication.policy.separator': '.',
  'offset-syncs.topic.location': 'source',
};

/** A dedicated MirrorMaker gives the same settings to all connectors, so each keeps only its own. */
function mergeConnectors(flow: StrimziMirror, say: Say): Properties {
  const [sourceConnector, checkpointConnector, heartbeatConnector] = connectorNames.map((name) => {
    if (!isSuspended(flow[name])) return flow[name];
    say(`${name} is paused or stopped, so the run leaves it out`);
    return undefined;
  });
  if (sourceConnector === undefined)
    throw new UsageError('spec.mirrors: no sourceConnector is running, so MirrorMaker copies no records');
  const [ofSource = {}, ofCheckpoint = {}] = [sourceConnector.config, flow.checkpointConnector?.config];
  for (const [key, defaultValue] of Object.entries(checkpointConnector ? sharedDefaults : {})) {
    const [one, other] = [ofSource, ofCheckpoint].map((config) =>
      (config[key] ?? defaultValue).replace(/^[\w.]+\.(?=[A-Z])/, ''),
    );
    if (one !== other)
      throw new UsageError(
        `${key} differs between sourceConnector and checkpointConnector, so your consumers would find no offsets after a failover; give both the same value`,
      );
  }
  for (const key of Object.keys(ofSource).filter(
    (each) => ofCheckpoints.test(each) && !(each in ofCheckpoint),
  ))
    say(`${key} has no effect in sourceConnector; move it to checkpointConnector`);
  const patterns = {
    topics: flow.topicsPattern,
    groups: flow.groupsPattern,
    'topics.exclude': flow.topicsExcludePattern,
    'groups.exclude': flow.groupsExcludePattern,
    'tasks.max': sourceConnector.tasksMax,
  };
  return {
    ...Object.fromEntries([
      ...Object.entries(patterns).filter(([, value]) => value),
      ...Object.entries(ofSource).filter(([key]) => !ofCheckpoints.test(key)),
      ...Object.entries(ofCheckpoint).filter(([key]) => ofCheckpoints.test(key)),
    ]),
    ...(checkpointConnector === undefined && { 'emit.checkpoints.enabled': 'false' }),
    ...(heartbeatConnector === undefined && { 'emit.heartbeats.enabled': 'false' }),
  };
}

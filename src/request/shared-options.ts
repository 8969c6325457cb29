/** Options that several commands have. */

import { UsageError } from '../base/errors.ts';
import { programName } from '../base/program-name.ts';
import { defaultKafkaVersion, defaultSizes, newestKafkaVersion } from '../cluster/mode.ts';
import { guarantees } from '../history/entry.ts';
import { pipelineNames } from '../pipelines/index.ts';
import { type FlagsOf, list, no, option, text, yes } from './option.ts';
import {
  count,
  duration,
  inputRate,
  instances,
  interval,
  listOfModes,
  oneOf,
  partitions,
  seed,
  versions,
} from './values.ts';

export const ownClusters = `"${programName} attach" describes a cluster that runs already, and "run --cluster" breaks it`;

export const newFolder = text('<dir>', 'new folder for results (default: results/TIME-NAME)');

const kafka = option(
  '<version>',
  `version (default: ${newestKafkaVersion}, or ${defaultKafkaVersion} with ZooKeeper)`,
  versions,
);
/** For commands that run in several modes, usually with ZooKeeper and KRaft. */
export const bothModes = {
  mode: option('<modes>', 'zk, kraft or kraft-combined (default: zk,kraft)', listOfModes),
  kafka,
};
export const oneMode = {
  mode: option('<mode>', 'zk, kraft or kraft-combined (default: kraft)', listOfModes),
  kafka,
};

export const runOptions = {
  repeat: option('<n>', 'run each experiment n times', count),
  parallel: option('<n>', 'run n clusters at a time; each needs two processors', count),
  retry: no('do not retry inconclusive runs'),
  seed: option('<n>', 'repeat the random choices of the run with this seed', seed),
  dryRun: yes('print the steps, and start nothing'),
};

export const sizeOptions = {
  brokers: option('<n>', `brokers, or combined nodes (usually ${defaultSizes.brokers})`, (text, name) => {
    if (text.includes(':')) throw new UsageError(`${name} is a number. ${ownClusters}`);
    return count(text, name);
  }),
  controllers: option('<n>', `KRaft controllers (usually ${defaultSizes.controllers})`, count),
  zookeepers: option('<n>', `ZooKeeper servers (usually ${defaultSizes.zookeepers})`, count),
};
export const zones = {
  zones: text('<n>', 'spread the nodes over n zones, or as you say: brokers=aabc,controllers=aab'),
};
export const image = {
  image: option('<image>', 'Docker image of Kafka to use', (text, name) => {
    // Docker would take it for the question which images there are.
    if (text === '') throw new UsageError(`${name} is empty; name an image, or remove the option`);
    return text;
  }),
};
export const settings = {
  set: list(
    '<role:key=value>',
    'setting of a broker, controller, zookeeper, topic, producer or consumer; can be repeated',
  ),
};
export const security = {
  security: text(
    '<protocol>',
    'SSL, or SASL_SSL or SASL_PLAINTEXT with the login, such as SASL_SSL:SCRAM-SHA-512 (default: PLAINTEXT)',
  ),
};
export const testCluster = { ...sizeOptions, ...zones, ...settings, ...security, ...image };
/** For commands that make a cluster, and no topic and no clients. */
export const nodesOnly = {
  mode: option('<modes>', 'zk, kraft or kraft-combined (default: kraft)', listOfModes),
  kafka,
  ...sizeOptions,
  set: list('<role:key=value>', 'setting of a broker, controller or zookeeper; can be repeated'),
  ...image,
};
export type ClusterFlags = FlagsOf<typeof bothModes & typeof testCluster>;

export const ownCluster = {
  cluster: text('<file>', 'break the cluster of this file instead of booting one; "attach" writes it'),
  yes: yes('agree to break it, without a question'),
};

export const clients = {
  client: text(
    '<libraries>',
    'also measure applications with these client libraries, such as java,librdkafka (see "list clients")',
  ),
  acks: option('<acks>', 'acks of the probe: all, 1 or 0 (usually all)', oneOf(['all', '1', '0'])),
  partitions: option('<n>', 'partitions of the test topic (usually 3)', partitions),
  intervalMs: option(
    '<n>',
    'how often the probe writes to each partition (default: as often as the cluster can answer, at most every 20 ms)',
    interval,
  ),
};
export const application = {
  app: text('<command>', 'start it with the brokers in KAFKA_BOOTSTRAP_SERVERS, and measure it, too'),
  appHealth: text('<url>', 'an address that answers with a success status while users are served'),
};
export const ownPipeline = {
  input: text('<topic>', 'write numbered records to this topic, which your application reads'),
  output: text('<topic>', 'check that each of them comes out in this topic'),
  record: text('<template>', `such as '{"id":"{id}","amount":5}', or a file with functions`),
  expect: option('<guarantee>', 'exactly-once (default) or at-least-once', oneOf(guarantees)),
  anyOrder: yes('it may change the order of a key'),
  inputRate: option('<n>', 'inputs a second (default: 50)', inputRate),
  patience: option('<duration>', 'after this time without output it is stuck (default: 2m)', duration),
};
export const pipeline = {
  pipeline: option(
    '<name>',
    'run a known pipeline, such as streams (see "list pipelines")',
    oneOf(pipelineNames),
  ),
  ...ownPipeline,
  instances: option('<n>', 'start it n times, to share the work (usually 1)', instances),
  abortedInput: no('write no aborted transaction to the input'),
};
export type WorkloadFlags = FlagsOf<typeof clients & typeof application & typeof pipeline>;

/** For people at a terminal, or for pull requests and CI servers. */
export const readFormat = oneOf(['text', 'markdown']);
export const json = { json: yes('print the result as JSON') };

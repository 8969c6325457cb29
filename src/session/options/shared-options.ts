/** Options that several commands have. */

import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { guarantees } from '../../features/service/events.ts';
import { serviceLibraries } from '../../model/cluster/libraries/index.ts';
import { defaultKafkaVersion, defaultSizes, newestKafkaVersion } from '../../model/cluster/mode.ts';
import { commaSeparated, type FlagsOf, list, no, option, text, yes } from './option.ts';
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

export const ownClusters = `to test an existing cluster, describe it with "${programName} attach", and then use "run --cluster"`;

export const newFolder = text('<dir>', 'new folder for the results (default: results/TIME-NAME)');

const kafka = option(
  '<version>',
  `Kafka version (default: ${newestKafkaVersion}, or ${defaultKafkaVersion} with ZooKeeper)`,
  versions,
);
/** For commands that run in several modes, usually with ZooKeeper and KRaft. */
export const bothModes = {
  mode: commaSeparated(
    option(
      '<modes>',
      'one or more of zk (ZooKeeper), kraft and kraft-combined (default: as in your setup, or zk,kraft)',
      listOfModes,
    ),
  ),
  kafka,
};
export const oneMode = {
  mode: option(
    '<mode>',
    'zk (ZooKeeper), kraft or kraft-combined (default: as in your setup, or kraft)',
    listOfModes,
  ),
  kafka,
};

export const runOptions = {
  repeat: option('<n>', 'run each experiment n times', count),
  parallel: option('<n>', 'run n clusters at a time; each cluster needs two CPUs', count),
  retry: no('do not retry inconclusive runs, or repeat a failed run with a fresh service'),
  seed: option('<n>', 'seed for random choices; use the seed of an earlier run to repeat its choices', seed),
  dryRun: yes('print the plan without starting anything'),
};

export const sizeOptions = {
  brokers: option(
    '<n>',
    `number of brokers, or of combined nodes (default: ${defaultSizes.brokers})`,
    (text, name) => {
      if (text.includes(':'))
        throw new UsageError(`${name} is the number of brokers, not an address; ${ownClusters}`);
      return count(text, name);
    },
  ),
  controllers: option('<n>', `number of KRaft controllers (default: ${defaultSizes.controllers})`, count),
  zookeepers: option('<n>', `number of ZooKeeper servers (default: ${defaultSizes.zookeepers})`, count),
};
export const zones = {
  zones: commaSeparated(
    text(
      '<n>',
      'spread the nodes over n availability zones, or give one zone letter per node. For example, brokers=aabc,controllers=aab puts the first two brokers in zone a, the third in zone b, and so on',
    ),
  ),
};
export const image = {
  image: option('<image>', 'Docker image with Kafka, instead of the official one', (text, name) => {
    // Docker would take it for the question which images there are.
    if (text === '') throw new UsageError(`${name} is empty; specify an image, or remove the option`);
    return text;
  }),
};
export const settings = {
  set: list(
    '<role:key=value>',
    'override a setting, such as topic:min.insync.replicas=1. The part before the colon is broker, controller, zookeeper, topic, producer, consumer, cluster, fault or mirror. Can be repeated',
  ),
};
export const security = {
  security: text(
    '<protocol>',
    'security protocol: SSL, or SASL_SSL or SASL_PLAINTEXT followed by the SASL mechanism, such as SASL_SSL:SCRAM-SHA-512 (default: PLAINTEXT)',
  ),
};
export const setupHeading = 'Your setup:';
export const clusterSetup = {
  brokerConfig: text(
    '<file>',
    "your brokers' server.properties, or Strimzi's Kafka resource; the test cluster uses these settings",
  ),
  topics: text(
    '<file>',
    "the output of kafka-topics.sh --describe, or Strimzi's KafkaTopic resources; the test cluster gets these topics",
  ),
};
export const setup = {
  ...clusterSetup,
  clientConfig: text(
    '<file>',
    'client.properties or Spring application.yml; the libraries of --client use its producer and consumer settings',
  ),
};
export const testCluster = { ...sizeOptions, ...zones, ...settings, ...security, ...image };
/** For commands that make a cluster, and no topic and no clients. */
export const nodesOnly = {
  mode: commaSeparated(
    option(
      '<modes>',
      'one or more of zk (ZooKeeper), kraft and kraft-combined (default: as in your setup, or kraft)',
      listOfModes,
    ),
  ),
  kafka,
  ...sizeOptions,
  set: list(
    '<role:key=value>',
    'override a setting, such as broker:num.io.threads=16. The part before the colon is broker, controller or zookeeper; "up" also takes cluster. Can be repeated',
  ),
  ...image,
};
export type ClusterFlags = FlagsOf<typeof bothModes & typeof testCluster>;

export const ownCluster = {
  cluster: text(
    '<file>',
    'inject the faults into the existing cluster that this file describes, instead of starting a test cluster; "attach" writes the file',
  ),
  yes: yes('do not ask for confirmation before injecting faults into the cluster given with --cluster'),
};

export const clients = {
  client: commaSeparated(
    text(
      '<libraries>',
      'also measure producers and consumers that use these client libraries, such as java,librdkafka (see "list clients")',
    ),
  ),
  acks: option(
    '<acks>',
    'acks setting of the probe, the built-in client that measures availability: all, 1 or 0 (default: all, unless the experiment sets it)',
    oneOf(['all', '1', '0']),
  ),
  partitions: option(
    '<n>',
    'number of partitions of the test topic (default: 3, unless the experiment sets it)',
    partitions,
  ),
  intervalMs: option(
    '<n>',
    "milliseconds between the probe's writes to each partition (default: adapted to the speed of the cluster, at least 20)",
    interval,
  ),
};
export const serviceOptions = {
  serviceCommand: text(
    '<command>',
    'command that starts your service; the command receives the broker addresses in the environment variable KAFKA_BOOTSTRAP_SERVERS. Use this option with --service-health, or with --input and --output',
  ),
  serviceHealth: text(
    '<url>',
    'health check URL of your service; kafka-chaos polls it to measure its outages. The URL must return a success status only while the service works',
  ),
};
export const recordsHeading = 'Records of your service:';
export const ownServiceRecords = {
  input: commaSeparated(
    text(
      '<topic>',
      'the topic that your service reads, or the URL of its HTTP API; kafka-chaos sends test records with unique ids to it',
    ),
  ),
  output: commaSeparated(
    text(
      '<topic>',
      'the topics that your service writes; kafka-chaos checks that the id of every test record arrives there',
    ),
  ),
  outputCommand: text(
    '<command>',
    `command that prints all results so far, one id in each line, such as psql -Atc 'select order_id from invoices'`,
  ),
  results: text(
    '<kind>',
    'what the output has, unless it is one result for each input: last-per-key, count-per-key, sum-per-key, or several such as 3-per-input',
  ),
  returnedId: text(
    '<field>',
    "if your API makes the id: the JSON field of its answer, or Location. For a short id, add the field of the results, as in 'id as orderId'",
  ),
  deadLetters: commaSeparated(
    text(
      '<topic>',
      "your service's dead-letter topics; test records that arrive there are counted, and are not lost",
    ),
  ),
  record: text(
    '<template>',
    `template for the test records, such as '{"id":"{id}","amount":5}'. You can also specify a file that contains a template, or a .ts file with functions that create input records and recognize them in the output topic`,
  ),
  recordKey: text(
    '<key>',
    'template for the key of the test records, such as {uuid}, or {key:long} for a number (default: {key})',
  ),
  recordHeader: list(
    '<header>',
    `header of the test records or HTTP requests, such as 'trace-id: {uuid}'. Can be repeated`,
  ),
  recordSchema: text(
    '<file>',
    'Avro or Protobuf schema with which --record is encoded, such as order.avsc or shop.proto#Order',
  ),
  schemaRegistry: text(
    '<url>',
    'schema registry that your service uses to read its input; it may start after Kafka',
  ),
  expect: option(
    '<guarantee>',
    'the guarantee to check: exactly-once (default; duplicates fail the run) or at-least-once (duplicates are allowed)',
    oneOf(guarantees),
  ),
  anyOrder: yes('do not fail if records with the same key arrive in the output topic in a different order'),
  inputRate: option(
    '<n>',
    'test records per second that are written to the input topic (default: 50, or 20 in the suite essentials, and fewer for a slow service)',
    inputRate,
  ),
  patience: option(
    '<duration>',
    'how long to wait for a new record in the output topic before the service counts as stuck (default: 2m)',
    duration,
  ),
};
export const serviceRecords = {
  builtInService: text(
    '<name>',
    'test a built-in service, such as streams, instead of your service (see "list services")',
  ),
  compose: list(
    '<file>',
    'Compose file with your service (--service), or with the databases of --service-command; a separate copy of the project runs with the test cluster as its Kafka. Can be a folder, and can be repeated',
  ),
  composeUp: commaSeparated(
    text(
      '<names>',
      'start only these services of the Compose file, those that other options name, and their dependencies, as "docker compose up" with names does',
    ),
  ),
  service: commaSeparated(
    text(
      '<names>',
      'the service of the Compose file that faults kill, freeze and redeploy, or several, separated by commas',
    ),
  ),
  store: text(
    '<name>',
    'the service of the Compose file that your service writes to, such as a database; faults can stop it, and --output-command runs in it by default',
  ),
  dependency: text(
    '<names>',
    'other services of the Compose file that your service calls, separated by commas; a fault makes them and the schema registry refuse connections',
  ),
  afterStart: list(
    '<command>',
    "command that runs before the first input, such as a migration; 'SERVICE: command' runs in a service of the Compose file. Can be repeated",
  ),
  inputCommand: text(
    '<command>',
    'command that sends one test record, instead of --input, such as an SQL insert of {id}; by default, it runs 5 times per second',
  ),
  ...ownServiceRecords,
  instances: option(
    '<n>',
    'number of instances of the service to start (default: 1, unless the experiment needs more)',
    instances,
  ),
  abortedInput: no(
    'do not write an aborted transaction to the input topic; by default, exactly-once tests write such a transaction to check that the service ignores aborted records',
  ),
};
export type WorkloadFlags = FlagsOf<typeof clients & typeof serviceOptions & typeof serviceRecords>;

/** For people at a terminal, or for pull requests and CI servers. */
export const readFormat = oneOf(['text', 'markdown']);
export const json = { json: yes('print the result as JSON') };

export const advice = {
  adviceFor: option(
    '<whom>',
    '"clients" advises only on client timeouts, for brokers that you cannot configure; "all" includes the brokers (default: "clients" if your files show a managed service, or Strimzi before Kafka 4.1)',
    oneOf(['clients', 'all']),
  ),
  serviceClient: option(
    '<library>',
    `the client library of your service, for advice: ${serviceLibraries.join(', ')} (default: the library that its requests show)`,
    oneOf(serviceLibraries),
  ),
};

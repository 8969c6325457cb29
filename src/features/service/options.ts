import {
  commaSeparated,
  type FlagsOf,
  list,
  no,
  type Option,
  option,
  text,
  yes,
} from '../../session/options/option.ts';
import { duration, oneOf, wholeNumber } from '../../session/options/values.ts';
import { assignment, parseCommand, placePrefix } from './command.ts';
import { guarantees } from './events.ts';

/**
 * A command that can run in a service of the Compose project.
 * @param defaultKey if the project file has this key, a command that names no place runs in that service
 */
const placed = <Value>(plain: Option<Value>, defaultKey = ''): Option<Value> => ({
  ...plain,
  place: {
    prefix: placePrefix,
    mapLocal(text, map, keys) {
      const { service, line } = parseCommand(text, keys.includes(defaultKey) ? defaultKey : undefined);
      if (service !== undefined) return text;
      const [, variable, inner = line] = assignment.exec(line) ?? [];
      return (
        text.slice(0, -line.length) + (variable === undefined ? map(inner) : `${variable}=$(${map(inner)})`)
      );
    },
  },
});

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
  outputCommand: placed(
    text(
      '<command>',
      `command that prints all results so far, one id in each line, such as psql -Atc 'select order_id from invoices'`,
    ),
    'store',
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
    'the delivery guarantee to check: exactly-once (duplicates fail the run) or at-least-once (duplicates are allowed); default: exactly-once if the requests of the service show transactions',
    oneOf(guarantees),
  ),
  anyOrder: yes('do not fail if records with the same key arrive in the output topic in a different order'),
  inputRate: option(
    '<n>',
    'test records per second that are written to the input topic (default: 50, or 20 in the suite essentials, and fewer for a slow service)',
    wholeNumber(1_000),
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
  afterStart: placed(
    list(
      '<command>',
      "command that runs before the first input, such as a migration; 'SERVICE: command' runs in a service of the Compose file. Can be repeated",
    ),
  ),
  inputCommand: placed(
    text(
      '<command>',
      'command that sends one test record, instead of --input, such as an SQL insert of {id}; by default, it runs 5 times per second',
    ),
  ),
  ...ownServiceRecords,
  allowHost: commaSeparated(
    text(
      '<hosts>',
      'host names, IP addresses or ranges beyond this machine that may receive test records, from your service or as --input; a connection to any other host stops the run',
    ),
  ),
  instances: option(
    '<n>',
    'number of instances of the service to start (default: 1, unless the experiment needs more)',
    wholeNumber(10),
  ),
  abortedInput: no(
    'do not write an aborted transaction to the input topic; by default, exactly-once tests write such a transaction to check that the service ignores aborted records',
  ),
};

declare module '../../base/extension-types.ts' {
  interface AddedFlags extends FlagsOf<typeof serviceOptions & typeof serviceRecords> {}
}

import type { CommandDefinition } from '../../session/options/command.ts';
import { commaSeparated, list, option, text, yes } from '../../session/options/option.ts';
import { isSettingName } from '../../session/options/setting-name.ts';
import { advice, oneMode, racks } from '../../session/options/shared-options.ts';
import { decimal, duration, oneOf, versions } from '../../session/options/values.ts';

export const recommendCommand = {
  summary: 'Recommend timeouts that keep outages within your limit.',
  details:
    'It prints the settings to change for controllers, brokers, producers and consumers, and the command that tests them. If it can edit your files, it also writes results/recommended.patch. With a study or the folder of a sweep, it chooses among the values that were measured there.',
  setup: { name: 'recommend', system: 'test-cluster', objectives: 'advice' },
  ignoresProject: ({ dir }: { dir: string[] }) => !dir.every(isSettingName),
  arguments: {
    '[dir...]':
      'the name of a setting, folders with the results of a sweep, or the name of a study whose results come with kafka-chaos, such as broker-session-timeout',
  },
  commonOptions: {
    maxOutage: 'the longest outage that you accept, such as 15s',
    longestPause: 'the longest pause of your brokers, such as 3s',
    gcLog: "read the longest pause from a broker's GC log",
    client: 'your client libraries (default: java)',
    brokerConfig: "your brokers' server.properties",
    clientConfig: 'your client.properties or application.yml',
    topics: 'your topics, from kafka-topics.sh --describe',
    verbose: 'show what each setting costs',
    out: 'also write the advice to this Markdown file',
  },
  options: {
    longestPause: option(
      '<duration>',
      'the longest time for which one of your brokers pauses (for example during garbage collection), such as 5s or 800ms',
      duration,
    ),
    gcLog: list(
      '<path>',
      'read the longest pause from the GC log of a broker, or from a folder of GC logs; can be repeated',
    ),
    maxOutage: option(
      '<duration>',
      'the longest acceptable outage after a failure, such as 10s, 500ms or 2m',
      duration,
    ),
    client: commaSeparated(
      text(
        '<libraries>',
        'your client libraries, separated by commas: java (default), or any other value of --service-client. Each can have a role, a version and its own file, as in java:producer:3.9=producer.properties',
      ),
    ),
    ...advice,
    expect: option(
      '<guarantee>',
      'exactly-once if your producers use transactions, or else at-least-once',
      oneOf(['exactly-once', 'at-least-once'] as const),
    ),
    zones: commaSeparated(text('<n>', 'your availability zones, to include the loss of a zone')),
    since: text('<dir>', 'a folder besides results/ whose runs show the client library of your service'),
    mode: oneMode.mode,
    kafka: option('<version>', 'the Kafka version of your brokers', versions),
    brokerConfig: text(
      '<file>',
      "your brokers' server.properties, or Strimzi's Kafka resource, to start from",
    ),
    clientConfig: text('<file>', 'client.properties or Spring application.yml, to start from'),
    topics: text(
      '<file>',
      'your topics, whose replicas decide which timeouts of brokers are safe to shorten',
    ),
    racks,
    set: list(
      '<role:key=value>',
      'a current value that is not in these files, such as controller:broker.session.timeout.ms=18000; can be repeated',
    ),
    maxFalseFailovers: option(
      '<n>',
      'how many false failovers (elections although no node died) you accept. The limit applies to the total from one run of each experiment that was passed to "sweep --against"',
      decimal,
    ),
    verbose: yes('also show the gain and the cost of each setting'),
    out: text('<file>', 'also write the recommendation to this Markdown file'),
    svg: text('<file>', 'also write a chart of outage versus false failovers to this SVG file'),
  },
  examples: [
    'recommend --max-outage 15s --longest-pause 3s --topics topics.txt',
    'recommend request.timeout.ms --max-outage 20s --topics topics.txt',
    'recommend broker-session-timeout',
    'recommend timeouts --gc-log kafkaServer-gc.log',
    'recommend timeouts --longest-pause 5s --max-outage 20s',
    'recommend timeouts --svg timeouts.svg',
  ],
} satisfies CommandDefinition;

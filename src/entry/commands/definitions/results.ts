/** Commands that read results. None of them needs Docker. */

import { guarantees } from '../../../features/service/events.ts';
import type { CommandDefinition } from '../../../session/options/command.ts';
import { commaSeparated, list, option, text, yes } from '../../../session/options/option.ts';
import { isSettingName } from '../../../session/options/setting-name.ts';
import { advice, oneMode, readFormat } from '../../../session/options/shared-options.ts';
import { decimal, duration, listOfModes, oneOf, versions } from '../../../session/options/values.ts';

export const resultCommands = {
  report: {
    summary: 'Regenerate reports from stored results, or combine shards.',
    arguments: { '<dir...>': 'folders with results' },
    options: {
      out: text('<dir>', 'new folder for the reports (default: the results folder)'),
      title: text('<text>', 'title of the report'),
      since: text(
        '<dir>',
        'compare with the earlier results in this folder, and exit with status 1 if something got worse',
      ),
    },
    examples: [
      'report results/nightly',
      'report results/nightly --since results/last-night',
      'report shard-1 shard-2 --out nightly',
    ],
  },
  compare: {
    readsResults: true,
    summary: 'Compare two results folders, and show what got better or worse.',
    arguments: {
      '<base>': 'folder with the old results, of one night or of several',
      '<head>': 'folder with the new results',
    },
    options: {
      gate: yes('exit with status 1 if anything got worse, and with 2 if runs are missing; for CI'),
      all: yes('also show the experiments whose results did not change'),
      smallestPercent: option(
        '<n>',
        'ignore differences below this percentage of the old median (default: 10)',
        decimal,
      ),
      smallestMs: option(
        '<n>',
        'ignore differences in durations below this many milliseconds (default: 250)',
        decimal,
      ),
      format: option('<format>', 'text or markdown (default: text)', readFormat),
      out: text('<file>', 'also write the comparison to this Markdown file'),
    },
    examples: [
      'compare results/monday results/tuesday',
      'compare results/monday results/tuesday --all',
      'compare results/monday results/tuesday --gate',
    ],
  },
  trend: {
    readsResults: true,
    summary: 'Show how results have changed from one nightly run to the next.',
    arguments: {
      '[experiment]':
        'show the result of this experiment for every night (default: one summary line per experiment)',
      '[results]': 'folder that contains one results folder per night (default: results)',
    },
    options: {
      results: text(
        '<dir>',
        'folder that contains one results folder per night; same as the [results] argument',
      ),
      db: text(
        '<file>',
        'database that keeps the measurements, even after you delete old results (default: trend.duckdb in the results folder)',
      ),
      measure: text(
        '<name>',
        'the metric to show, as named in run.json (default: the longest outage that your objectives judge, or else produce.longestMs)',
      ),
      mode: option('<modes>', 'show only these modes, such as zk,kraft', listOfModes),
      kafka: option('<version>', 'show only this Kafka version', versions),
      svg: text(
        '<file>',
        'write a chart of the nights to this SVG file; requires the name of one experiment',
      ),
    },
    examples: [
      'trend',
      'trend nights',
      'trend kill-leader nights --mode kraft',
      'trend kill-leader --svg trend.svg',
    ],
  },
  recommend: {
    summary: 'Recommend timeouts that keep outages within your objective.',
    details:
      'It prints the settings to change for controllers, brokers, producers and consumers, and the command that tests them. With a study or the folder of a sweep, it chooses among the values that were measured there.',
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
          '<library>',
          'your client libraries, separated by commas: java (default), or any other value of --service-client',
        ),
      ),
      ...advice,
      expect: option(
        '<guarantee>',
        'exactly-once if your producers use transactions, or else at-least-once',
        oneOf(guarantees),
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
      set: list(
        '<role:key=value>',
        'a current value that is not in these files, such as controller:broker.session.timeout.ms=18000; can be repeated',
      ),
      maxFalseFailovers: option(
        '<n>',
        'how many false failovers (elections although no node died) you accept. The limit applies to the total from one run of each experiment that was passed to "sweep --against"',
        decimal,
      ),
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
  },
  claims: {
    readsResults: true,
    summary: 'Check common claims about Kafka against measurements.',
    arguments: { '[dir...]': 'folders with results (default: the results that come with kafka-chaos)' },
    options: {
      format: option(
        '<format>',
        'text, or markdown, which includes all measurements (default: text)',
        readFormat,
      ),
      file: text('<file>', 'write the table as Markdown to this file'),
      run: yes(
        'if a claim does not have enough runs for a verdict, run its experiments first; requires Docker',
      ),
      'With --run:': {
        mode: option('<modes>', 'modes for the new runs (default: zk,kraft)', listOfModes),
        kafka: option('<version>', 'Kafka version for the new runs', versions),
        out: text('<dir>', 'new folder for the results of the new runs'),
        dryRun: yes('list the runs that --run would add, without starting anything'),
      },
    },
    examples: ['claims', 'claims --run --dry-run', 'claims --run --mode kraft --out for-claims'],
  },
  check: {
    readsResults: true,
    summary: 'Recompute the results of stored runs from their history files.',
    details:
      'It compares the recomputed results with run.json, and exits with status 1 if they differ, and with 2 if a history is missing.',
    arguments: { '<dir>': 'folder that contains one or more runs' },
    examples: ['check results/nightly', 'check results/nightly/kill-leader'],
  },
  list: {
    summary: 'Find a failure by your own words, or list experiments and more.',
    arguments: {
      '[words...]':
        'words to search for; the name of an entry or a group, to show it; or a whole list: experiments, suites, studies, steps, faults, targets, modes, clients, services or claims (default: an overview)',
    },
    options: {
      cluster: text(
        '<file>',
        'with "list faults": show which faults work in the existing cluster that this file describes',
      ),
    },
    examples: ['list', 'list long GC pause', 'list kill-leader', 'list experiments brokers', 'list faults'],
    listsSuites: true,
  },
} satisfies Readonly<Record<string, CommandDefinition>>;

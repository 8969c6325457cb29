/** Commands that read results. None of them needs Docker. */
import { list, option, text, yes } from '../../request/option.ts';
import { readFormat } from '../../request/shared-options.ts';
import { decimal, duration, listOfModes, versions } from '../../request/values.ts';
import type { CommandDefinition } from './definition.ts';

export const resultCommands = {
  report: {
    summary: 'Write the reports of results again, or combine shards.',
    arguments: { '<dir...>': 'folders with results' },
    options: {
      out: text('<dir>', 'new folder for the reports (default: the folder of the results)'),
      title: text('<text>', 'title of the report'),
      since: text('<dir>', 'mark what has changed since these results'),
    },
    examples: [
      'report results/nightly',
      'report results/nightly --since results/last-night',
      'report shard-1 shard-2 --out nightly',
    ],
  },
  compare: {
    summary: 'Compare two folders of results: what is better, what is worse.',
    arguments: { '<base>': 'folder with the old results', '<head>': 'folder with the new results' },
    options: {
      gate: yes('exit with status 1 if anything is worse'),
      all: yes('also show experiments without changes'),
      smallestPercent: option(
        '<n>',
        'ignore smaller differences, in % of the old median (default: 10)',
        decimal,
      ),
      smallestMs: option('<n>', 'ignore smaller differences of durations, in ms (default: 250)', decimal),
      format: option('<format>', 'text or markdown (default: text)', readFormat),
      out: text('<file>', 'also write the comparison as Markdown'),
    },
    examples: [
      'compare results/monday results/tuesday',
      'compare results/monday results/tuesday --all',
      'compare results/monday results/tuesday --gate',
    ],
  },
  trend: {
    summary: 'Show how numbers changed over many nights.',
    arguments: {
      '[experiment]': 'show each night of this experiment (default: a line for each)',
      '[results]': 'folder that has a folder for each night (default: results)',
    },
    options: {
      results: text('<dir>', 'the same as the argument'),
      db: text('<file>', 'database that keeps the numbers (default: trend.duckdb in that folder)'),
      measure: text('<name>', 'number of run.json (default: produce.longestMs)'),
      mode: option('<modes>', 'show only these modes, such as zk,kraft', listOfModes),
      kafka: option('<version>', 'show only this Kafka version', versions),
      svg: text('<file>', 'also draw a chart of the experiment'),
    },
    examples: [
      'trend',
      'trend nights',
      'trend kill-leader nights --mode kraft',
      'trend kill-leader --svg trend.svg',
    ],
  },
  recommend: {
    summary: 'Recommend a value from the results of a sweep.',
    arguments: { '<dir...>': 'folders with results of a sweep' },
    options: {
      longestPause: option('<duration>', 'how long your brokers pause at most: 5s, 800ms', duration),
      gcLog: list('<path>', 'read it from a GC log of a broker, or a folder of them; can be repeated'),
      maxOutage: option('<duration>', 'longest outage that you accept: 10s, 500ms, 2m', duration),
      maxFalseFailovers: option('<n>', 'false failovers per round that you accept', decimal),
      out: text('<file>', 'also write the recommendation as Markdown'),
      svg: text('<file>', 'also draw outage against false failovers'),
    },
    examples: [
      'recommend timeouts',
      'recommend timeouts --gc-log kafkaServer-gc.log',
      'recommend timeouts --longest-pause 5s --max-outage 20s',
      'recommend timeouts --svg timeouts.svg',
    ],
  },
  claims: {
    summary: 'Check common claims about Kafka against measurements.',
    arguments: { '[dir...]': 'folders with results (default: those that come with the project)' },
    options: {
      format: option('<format>', 'text, or markdown with all measurements (default: text)', readFormat),
      file: text('<file>', 'write the table as Markdown to this file'),
      run: yes('first run the experiments that a verdict still needs; uses Docker'),
      'With --run:': {
        mode: option('<modes>', 'modes of these runs (default: zk,kraft)', listOfModes),
        kafka: option('<version>', 'Kafka version of these runs', versions),
        out: text('<dir>', 'new folder for their results'),
        dryRun: yes('print these runs, and start nothing'),
      },
    },
    examples: ['claims', 'claims --run --dry-run', 'claims --run --mode kraft --out for-claims'],
  },
  check: {
    summary: 'Compute the numbers of stored histories again.',
    details: 'It compares them with run.json, and exits with status 1 if they differ.',
    arguments: { '<dir>': 'folder of one run, or of many' },
    examples: ['check results/nightly', 'check results/nightly/kill-leader'],
  },
  list: {
    summary: 'List experiments, faults, targets and more.',
    arguments: {
      '[name]':
        'experiments (default), steps, faults, targets, clients, studies, modes or claims; or one name in these lists, to show it in full',
    },
    options: { cluster: text('<file>', 'with faults: those that work in the cluster of this file') },
    examples: ['list', 'list faults', 'list kill-leader'],
  },
} satisfies Readonly<Record<string, CommandDefinition>>;

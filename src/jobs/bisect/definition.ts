import type { CommandDefinition } from '../../session/options/command.ts';
import { option, text } from '../../session/options/option.ts';
import {
  clients,
  oneMode,
  runOptions,
  security,
  settings,
  setup,
  setupHeading,
  sizeOptions,
  zones,
} from '../../session/options/shared-options.ts';
import { isVersion, versions } from '../../session/options/values.ts';

export const bisectCommand = {
  summary: 'Find the Kafka release or the setting that made an outage longer.',
  details:
    'Like git bisect, it measures --good and --bad first, and then does a binary search over the releases or settings between them.',
  arguments: { '[experiment]': 'an experiment name (see "list"), or a file such as ./mine.ts' },
  commonOptions: {
    good: 'version or server.properties with the shorter outage',
    bad: 'version or server.properties with the longer outage',
    measure: 'the metric that got worse (default: produce.longestMs)',
    mode: 'zk, kraft or kraft-combined',
    out: 'folder for the results; reuse it to resume',
    dryRun: 'print the plan without starting anything',
  },
  options: {
    'Search:': {
      good: {
        ...text('<version>', 'the Kafka version or server.properties file that has the shorter outage'),
        isFileOrVersion: true,
      },
      bad: {
        ...text('<version>', 'the Kafka version or server.properties file that has the longer outage'),
        isFileOrVersion: true,
      },
      measure: text('<name>', 'the metric that got worse, as named in run.json (default: produce.longestMs)'),
      seed: runOptions.seed,
      out: text('<dir>', 'folder for the results; use the same folder again to resume an interrupted search'),
      dryRun: runOptions.dryRun,
    },
    'Cluster:': {
      mode: oneMode.mode,
      kafka: option(
        '<version>',
        'Kafka version to use if --good and --bad are server.properties files',
        versions,
      ),
      ...sizeOptions,
      ...zones,
      ...settings,
      ...security,
    },
    [setupHeading]: setup,
    'Clients:': clients,
  },
  examples: [
    'bisect kill-leader --good 3.9.2 --bad 4.4.0',
    'bisect kill-leader --good old.properties --bad new.properties',
  ],
  setup: {
    name: 'bisect',
    system: 'test-cluster',
    objectives: 'comparison',
    listReplaced: ({ good }) => (good === undefined ? [] : [isVersion(`${good}`) ? 'kafka' : 'brokerConfig']),
  },
} satisfies CommandDefinition;

import type { CommandDefinition } from '../../session/options/command.ts';
import { option, text, yes } from '../../session/options/option.ts';
import {
  clients,
  oneMode,
  ownCluster,
  runOptions,
  setup,
  setupHeading,
  testCluster,
} from '../../session/options/shared-options.ts';
import { duration } from '../../session/options/values.ts';

export const exploreCommand = {
  summary: 'Search for combinations of faults that break Kafka or your service.',
  details:
    'It generates and runs random fault schedules. If a schedule loses records, or the cluster does not recover, kafka-chaos looks for the fewest faults that still cause the problem. With a service, it also breaks the service, its store and its requests, and checks its records.',
  commonOptions: {
    for: 'how long to search (default: 1h)',
    mode: 'zk, kraft or kraft-combined',
    kafka: 'Kafka version',
    set: 'change a setting of Kafka or its clients',
    seed: 'repeat the random choices of an earlier search',
    out: 'folder for the findings; reuse it to resume',
    dryRun: 'print the first fault schedule, and exit',
  },
  options: {
    'Search:': {
      for: option('<duration>', 'how long to search, such as 2h or 30m (default: 1h)', duration),
      seed: runOptions.seed,
      parallel: runOptions.parallel,
      out: text(
        '<dir>',
        'folder for the findings; use the same folder again to resume an interrupted search',
      ),
      dryRun: yes('print the first fault schedule without starting anything'),
    },
    'Cluster:': { ...oneMode, ...testCluster },
    'Your own cluster:': ownCluster,
    [setupHeading]: setup,
    'Clients:': clients,
  },
  examples: ['explore', 'explore --for 2h --mode zk', 'explore --set topic:min.insync.replicas=1'],
  setup: { name: 'explore', system: 'test-cluster', objectives: 'comparison' },
} satisfies CommandDefinition;

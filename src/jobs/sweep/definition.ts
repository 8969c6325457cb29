import type { CommandDefinition } from '../../session/options/command.ts';
import { list, option, text } from '../../session/options/option.ts';
import type { Values } from '../../session/options/setup-use.ts';
import {
  clients,
  image,
  oneMode,
  runOptions,
  security,
  setup,
  setupHeading,
  sizeOptions,
  zones,
} from '../../session/options/shared-options.ts';
import { count, listOfModes } from '../../session/options/values.ts';

export const sweepCommand = {
  summary: 'Compare several values of a setting, such as a timeout.',
  details:
    'For each value, the experiments that you specify measure the outage after a failure. The experiments that you pass to --against count false failovers: elections that happen although no node has died. "recommend" then chooses a value from the results.',
  arguments: { '[experiment...]': 'experiment names (see "list"), or files such as ./mine.ts' },
  commonOptions: {
    study: 'run a predefined sweep (see "list studies")',
    set: 'a setting and the values to compare',
    against: 'count false failovers with this experiment',
    repeat: 'number of runs for each value (default: up to 5)',
    mode: 'zk, kraft or kraft-combined',
    kafka: 'Kafka version',
    out: 'folder for the results; reuse it to resume',
    dryRun: 'print the plan without starting anything',
  },
  options: {
    'Sweep:': {
      study: text('<name>', 'run a predefined sweep (see "list studies")'),
      set: list('<role:key=a,b,…>', 'a setting and the values to compare; can be repeated'),
      against: list(
        '<experiment>',
        'also run this experiment to count false failovers (elections although no node died). Choose an experiment in which no node dies, such as leader-pauses. Can be repeated',
      ),
      measure: text(
        '<name>',
        'the metric that measures the outage, as named in run.json (default: produce.longestMs, unless the study sets another metric)',
      ),
      points: option(
        '<n>',
        'maximum number of combinations of --set values to measure; if there are more combinations, a random sample is measured (default: 32)',
        count,
      ),
    },
    'Runs:': runOptions,
    'Cluster:': {
      mode: option(
        '<mode>',
        'zk, kraft or kraft-combined (default: as in the study or your setup, or kraft)',
        listOfModes,
      ),
      kafka: oneMode.kafka,
      ...sizeOptions,
      ...zones,
      ...security,
      ...image,
    },
    [setupHeading]: setup,
    'Clients:': clients,
    'Output:': {
      out: text('<dir>', 'folder for the results; use the same folder again to resume an interrupted sweep'),
    },
  },
  examples: [
    'sweep --study zookeeper-session-timeout --out timeouts',
    'sweep --study broker-session-timeout --dry-run',
    'sweep kill-leader --against leader-pauses --set controller:broker.session.timeout.ms=4000,9000',
    'sweep service-instance-crashes --measure service.silenceMs --set consumer:session.timeout.ms=10000,45000',
  ],
  setup: {
    name: 'sweep',
    system: 'test-cluster',
    objectives: 'comparison',
    comparesSettings: true,
    async imply({ study }): Promise<Values> {
      if (study === undefined) return {};
      // It loads the whole runner, which takes a second.
      const { mode, clients } = await (await import('./study.ts')).loadStudy(study);
      return { ...(mode && { mode: [mode] }), ...(clients.length > 0 && { client: clients.join() }) };
    },
  },
} satisfies CommandDefinition;

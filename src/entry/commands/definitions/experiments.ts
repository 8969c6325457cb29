import type { CommandDefinition } from '../../../session/options/command.ts';
import { commaSeparated, text } from '../../../session/options/option.ts';
import { runCommand, verbose } from '../../../session/options/run-command.ts';
import {
  bothModes,
  newFolder,
  runOptions,
  setup,
  testCluster,
} from '../../../session/options/shared-options.ts';

/** Commands that run experiments. */
export const experimentCommands = {
  run: runCommand,
  clients: {
    summary: 'Compare how client libraries handle the same failures.',
    details:
      'It runs the "clients" suite, or the experiments that you specify, with every installed library.',
    arguments: { '[experiment...]': 'experiment names (see "list"), or files such as ./mine.ts' },
    commonOptions: {
      client: 'test only these libraries (see "list clients")',
      clientConfig: 'your client.properties or application.yml',
      mode: 'one or more of zk, kraft and kraft-combined',
      kafka: 'Kafka version',
      repeat: 'number of runs of each experiment',
      out: 'new folder for the results',
      dryRun: 'print the plan without starting anything',
    },
    options: {
      client: commaSeparated(
        text('<libraries>', 'test only these libraries, such as java,librdkafka (see "list clients")'),
      ),
      ...setup,
      repeat: runOptions.repeat,
      ...bothModes,
      ...testCluster,
      parallel: runOptions.parallel,
      retry: runOptions.retry,
      out: newFolder,
      dryRun: runOptions.dryRun,
      verbose,
    },
    examples: ['clients', 'clients kill-leader --client java,librdkafka', 'clients --mode kraft --repeat 3'],
    setup: { name: 'clients', system: 'test-cluster', objectives: 'comparison' },
  },
} satisfies Readonly<Record<string, CommandDefinition>>;

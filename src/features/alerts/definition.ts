import { docsPath } from '../../base/installation.ts';
import { suites } from '../../runner/experiment/suites.ts';
import type { CommandDefinition } from '../../session/options/command.ts';
import { option, yes } from '../../session/options/option.ts';
import { verbose } from '../../session/options/run-command.ts';
import {
  bothModes,
  clients,
  newFolder,
  runOptions,
  setup,
  testCluster,
} from '../../session/options/shared-options.ts';
import { oneOf } from '../../session/options/values.ts';

export const alertsCommand = {
  summary: 'Test which of your alert rules fire in a failure, and how soon.',
  details:
    'It runs a suite while Prometheus evaluates your rules. It accepts Prometheus rule files and Kubernetes PrometheusRule resources.',
  arguments: { '<file...>': 'files with alert rules, or patterns such as "rules/*.yml"' },
  commonOptions: {
    suite: 'the suite to run (default: smoke)',
    gate: 'fail if your alerts would miss a lasting outage',
    mode: 'one or more of zk, kraft and kraft-combined',
    kafka: 'Kafka version',
    out: 'new folder for the results',
    dryRun: 'print the plan without starting anything',
  },
  options: {
    suite: option(
      '<name>',
      `the suite to run: ${suites.join(', ')} (default: smoke, and with --gate also the experiment not-enough-replicas)`,
      (name, flag) => oneOf(suites)(name, flag),
    ),
    ...bothModes,
    ...testCluster,
    client: clients.client,
    ...setup,
    gate: yes(
      'exit with status 1 if writes were unavailable for 10 s or more, and no alert fired or would have fired within 5 minutes. If records were lost, an alert must have fired',
    ),
    out: newFolder,
    dryRun: runOptions.dryRun,
    verbose,
  },
  examples: [`alerts ${docsPath('alerts/kafka.rules.yml')}`, 'alerts "rules/*.yml" --suite extended --gate'],
  setup: { name: 'alerts', system: 'test-cluster', objectives: 'comparison' },
} satisfies CommandDefinition;

/** Commands that run experiments. */

import { docsPath } from '../../../base/installation.ts';
import { defaultKafkaVersion } from '../../../model/cluster/mode.ts';
import { suites } from '../../../runner/experiment/suites.ts';
import type { CommandDefinition } from '../../../session/options/command.ts';
import { commaSeparated, list, no, option, text, yes } from '../../../session/options/option.ts';
import { runCommand, verbose } from '../../../session/options/run-command.ts';
import {
  bothModes,
  clients,
  image,
  load,
  mirror,
  mirrorHeading,
  newFolder,
  oneMode,
  ownCluster,
  recordsHeading,
  runOptions,
  security,
  serviceOptions,
  serviceRecords,
  settings,
  setup,
  setupHeading,
  sizeOptions,
  testCluster,
  zones,
} from '../../../session/options/shared-options.ts';
import { count, duration, listOfModes, oneOf, versions } from '../../../session/options/values.ts';

export const experimentCommands = {
  run: runCommand,
  sweep: {
    summary: 'Compare several values of a setting, such as a timeout.',
    details:
      'For each value, the experiments that you specify measure the outage after a failure. The experiments that you pass to --against count false failovers: elections that happen although no node has died. "recommend" then chooses a value from the results.',
    arguments: { '[experiment...]': 'experiment names (see "list"), or files such as ./mine.ts' },
    commonOptions: {
      study: 'run a predefined sweep (see "list studies")',
      set: 'a setting and the values to compare',
      against: 'count false failovers with this experiment',
      repeat: 'number of runs for each value',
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
      'Load:': load,
      'Your service:': serviceOptions,
      [recordsHeading]: serviceRecords,
      [mirrorHeading]: mirror,
      'Output:': {
        out: text(
          '<dir>',
          'folder for the results; use the same folder again to resume an interrupted sweep',
        ),
      },
    },
    examples: [
      'sweep --study zookeeper-session-timeout --out timeouts',
      'sweep --study broker-session-timeout --dry-run',
      'sweep kill-leader --against leader-pauses --set controller:broker.session.timeout.ms=4000,9000',
      'sweep service-instance-crashes --measure service.silenceMs --set consumer:session.timeout.ms=10000,45000',
    ],
    setup: { name: 'sweep', system: 'test-cluster', objectives: 'comparison', comparesSettings: true },
  },
  explore: {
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
      'Load:': load,
      'Your service:': serviceOptions,
      [recordsHeading]: serviceRecords,
    },
    examples: ['explore', 'explore --for 2h --mode zk', 'explore --set topic:min.insync.replicas=1'],
    setup: { name: 'explore', system: 'test-cluster', objectives: 'comparison' },
  },
  bisect: {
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
        good: text('<version>', 'the Kafka version or server.properties file that has the shorter outage'),
        bad: text('<version>', 'the Kafka version or server.properties file that has the longer outage'),
        measure: text(
          '<name>',
          'the metric that got worse, as named in run.json (default: produce.longestMs)',
        ),
        seed: runOptions.seed,
        out: text(
          '<dir>',
          'folder for the results; use the same folder again to resume an interrupted search',
        ),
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
      'Load:': load,
    },
    examples: [
      'bisect kill-leader --good 3.9.2 --bad 4.4.0',
      'bisect kill-leader --good old.properties --bad new.properties',
    ],
    setup: { name: 'bisect', system: 'test-cluster', objectives: 'comparison' },
  },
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
      ...load,
      retry: runOptions.retry,
      out: newFolder,
      dryRun: runOptions.dryRun,
      verbose,
    },
    examples: ['clients', 'clients kill-leader --client java,librdkafka', 'clients --mode kraft --repeat 3'],
    setup: { name: 'clients', system: 'test-cluster', objectives: 'comparison' },
  },
  alerts: {
    summary: 'Test which of your alert rules fire in a failure, and how soon.',
    details:
      'It runs a suite while Prometheus evaluates your rules. It accepts Prometheus rule files and Kubernetes PrometheusRule resources.',
    arguments: { '<file...>': 'files with alert rules, or patterns such as "rules/*.yml"' },
    commonOptions: {
      suite: 'the suite to run (default: smoke)',
      gate: 'fail if no alert fires in a write outage of 10 s or more',
      mode: 'one or more of zk, kraft and kraft-combined',
      kafka: 'Kafka version',
      out: 'new folder for the results',
      dryRun: 'print the plan without starting anything',
    },
    options: {
      suite: option('<name>', `the suite to run: ${suites.join(', ')} (default: smoke)`, (name, flag) =>
        oneOf(suites)(name, flag),
      ),
      ...bothModes,
      ...testCluster,
      client: clients.client,
      ...setup,
      ...load,
      gate: yes('exit with status 1 if writes are unavailable for 10 s or more and no alert fires'),
      out: newFolder,
      dryRun: runOptions.dryRun,
      verbose,
    },
    examples: [
      `alerts ${docsPath('alerts/kafka.rules.yml')}`,
      'alerts "rules/*.yml" --suite extended --gate',
    ],
    setup: { name: 'alerts', system: 'test-cluster', objectives: 'comparison' },
  },
  upgrade: {
    summary: 'Rehearse an upgrade or a KRaft migration, and get a Go or No-go.',
    details:
      'It upgrades a test cluster one node at a time while clients write and read, and then writes a report. Your own cluster is not touched.',
    commonOptions: {
      from: 'your Kafka version, or "zk" for a migration',
      to: 'the new Kafka version, or "kraft" for a migration',
      mode: 'zk, kraft or kraft-combined',
      brokerConfig: "your brokers' server.properties",
      topics: 'output of kafka-topics.sh --describe',
      client: 'also measure these client libraries, such as java',
      maxOutage: 'No-go if an outage is longer (default: 10s)',
      rollbackAfter: 'also roll back after this phase, such as brokers',
      out: 'new folder for the results',
      dryRun: 'print the plan without starting anything',
    },
    options: {
      'Upgrade:': {
        from: option(
          '<version>',
          'the Kafka version that you run now, or "zk" for a migration from ZooKeeper',
          versions,
        ),
        to: option('<version>', 'the Kafka version to upgrade to, or "kraft" for a migration', versions),
        mode: option(
          '<mode>',
          'kraft (separate controllers), kraft-combined (each node is broker and controller), or zk (ZooKeeper; the way to Kafka 4 includes the migration) (default: as in your setup, or kraft)',
          listOfModes,
        ),
        rollbackAfter: text(
          '<phase>',
          'also rehearse a rollback after this phase. For an upgrade, specify "controllers" or "brokers". For a migration, specify "controllers", "migration-mode", "copied", "dual-write" or "kraft-brokers"',
        ),
        faultIn: list(
          '<phase=fault:target>',
          'inject a fault during a phase. For example, brokers=kill:active-controller kills the active controller for 10 s while the brokers are upgraded; to change the duration, append it, as in brokers=kill:active-controller:20s. Can be repeated',
        ),
        maxOutage: option(
          '<duration>',
          'report No-go if Kafka, a library of --client or your service is unavailable for longer than this time (default: 10s)',
          duration,
        ),
        maxReadOutage: option(
          '<duration>',
          'report No-go if reads are unavailable for longer than this time (default: same as --max-outage)',
          duration,
        ),
        maxGroupWait: option(
          '<duration>',
          'report No-go if a consumer group receives nothing for longer than this time while records are waiting. A value above --max-outage replaces it for the groups of --client. It also limits the built-in kafkajs group',
          duration,
        ),
        setAfter: list(
          '<broker:key=value>',
          'a broker setting that each broker gets together with the new version. Can be repeated',
        ),
        before: text(
          '<dir>',
          'folder with results of the "run" command on the old Kafka version; the report compares them with the results in --after',
        ),
        after: text(
          '<dir>',
          'folder with results of "run" on the new Kafka version, which the report compares with --before',
        ),
      },
      'Migration:': {
        kafka: option(
          '<version>',
          `with --from zk, the Kafka version that you run now; a version before 3.9 is upgraded first (default: ${defaultKafkaVersion})`,
          versions,
        ),
        // biome-ignore lint/suspicious/noThenProperty: an option is no function, so nothing waits for it
        then: option('<version>', 'after the migration, also upgrade to this Kafka version', versions),
        skipBroker: text(
          '<broker>',
          'leave out this broker, such as broker-3, when the brokers are restarted in migration mode. This shows that the migration waits until every broker has been restarted',
        ),
      },
      'Images:': {
        image: { ...image.image, help: 'Docker image with the Kafka version that you run now' },
        toImage: { ...image.image, help: 'Docker image with the Kafka version of --to or --then' },
      },
      'Cluster:': { ...sizeOptions, ...zones, ...settings, ...security },
      [setupHeading]: setup,
      'Clients:': clients,
      'Load:': load,
      'Your service:': serviceOptions,
      [recordsHeading]: serviceRecords,
      'Runs:': {
        retry: no('do not repeat the rehearsal if it is inconclusive'),
        seed: runOptions.seed,
        out: newFolder,
        dryRun: runOptions.dryRun,
      },
    },
    examples: [
      'upgrade --from 3.9.2 --to 4.3.1',
      'upgrade --from 3.9.2 --to 4.3.1 --rollback-after brokers',
      'upgrade --from 3.9.2 --to 4.4.0 --load 10MB/s',
      'upgrade --mode zk --from 3.6.2 --to 4.4.0 --dry-run',
    ],
    setup: {
      name: 'upgrade',
      system: 'test-cluster',
      objectives: 'change',
      assessesRisks: true,
      upgrades: true,
    },
  },
} satisfies Readonly<Record<string, CommandDefinition>>;

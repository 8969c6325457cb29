/** Commands that run experiments. */
import { docsPath } from '../../base/installation.ts';
import { defaultKafkaVersion } from '../../cluster/mode.ts';
import { list, no, option, text, yes } from '../../request/option.ts';
import {
  application,
  bothModes,
  clients,
  image,
  newFolder,
  oneMode,
  ownCluster,
  pipeline,
  runOptions,
  security,
  settings,
  sizeOptions,
  testCluster,
  zones,
} from '../../request/shared-options.ts';
import { count, duration, listOfModes, oneOf, versions } from '../../request/values.ts';
import { suites } from '../../runner/suites.ts';
import type { CommandDefinition } from './definition.ts';

export const experimentCommands = {
  run: {
    summary: 'Run experiments, and measure the damage.',
    details: 'kafka-chaos boots the clusters, breaks them, and removes them.',
    arguments: { '[experiment...]': 'names (see "list"), or files such as ./mine.ts' },
    options: {
      'Runs:': {
        suite: option('<name>', `run all experiments of a suite: ${suites.join(', ')}`, oneOf(suites)),
        ...runOptions,
        clusters: option(
          '<how>',
          'shared: experiments that leave no traces share one (default); fresh: boot a new one for each run',
          oneOf(['fresh', 'shared']),
        ),
        shard: text('<i/n>', 'run only part i of n; "report" combines the parts'),
        keep: yes('leave the cluster of a single run running; "down" removes it'),
      },
      'Cluster:': { ...bothModes, ...testCluster },
      'Your own cluster:': ownCluster,
      'Clients:': clients,
      'Your application:': {
        ...application,
        maxOutage: option(
          '<duration>',
          'fail if the application is unavailable for longer than this, such as 10s (default: no limit)',
          duration,
        ),
      },
      'Your pipeline:': pipeline,
      'Your alerts:': {
        alerts: list('<file>', 'let Prometheus evaluate these alert rules during each run; can be repeated'),
      },
      'Output:': {
        out: newFolder,
        verbose: yes('show all details of each run'),
        json: yes('print the results as JSON'),
        explain: yes(
          'find the setting that made a client slower than the cluster, and prove it with a second run',
        ),
      },
    },
    examples: [
      'run kill-leader',
      'run kill-leader --mode kraft --kafka 4.3.1 --repeat 3',
      'run --suite smoke --out results/smoke',
    ],
  },
  sweep: {
    summary: 'Measure several values of a setting, such as a timeout.',
    details:
      'The named experiments measure the outage after a fault. Those of --against measure false failovers: no node is dead in them. "recommend" chooses a value from the results.',
    arguments: { '[experiment...]': 'names (see "list"), or files such as ./mine.ts' },
    options: {
      'Sweep:': {
        study: text('<name>', 'run a sweep that comes with the project (see "list studies")'),
        set: list('<role:key=a,b,…>', 'a setting and the values to compare; can be repeated'),
        against: list('<experiment>', 'an experiment without a dead node; can be repeated'),
        measure: text('<name>', 'the outage, as run.json names it (usually produce.longestMs)'),
        points: option(
          '<n>',
          'largest number of combinations; of more, a sample is measured (default: 32)',
          count,
        ),
      },
      'Runs:': runOptions,
      'Cluster:': {
        mode: option(
          '<mode>',
          'zk, kraft or kraft-combined (default: that of the study, or kraft)',
          listOfModes,
        ),
        kafka: oneMode.kafka,
        ...sizeOptions,
        ...zones,
        ...image,
      },
      'Clients:': clients,
      'Output:': { out: text('<dir>', 'folder for the results; an interrupted sweep resumes there') },
    },
    examples: [
      'sweep --study zookeeper-session-timeout --out timeouts',
      'sweep --study broker-session-timeout --dry-run',
      'sweep kill-leader --against leader-pauses \\\n      --set controller:broker.session.timeout.ms=4000,9000',
    ],
  },
  explore: {
    summary: 'Look for combinations of faults that break a guarantee of Kafka.',
    details:
      'It makes up schedules of faults, and shortens those that lose records, or after which the cluster does not heal.',
    options: {
      'Search:': {
        for: option('<duration>', 'how long to search, such as 2h or 30m (default: 1h)', duration),
        seed: runOptions.seed,
        out: text('<dir>', 'folder for what it finds; an interrupted search continues there'),
        dryRun: yes('print the first schedule, and start nothing'),
      },
      'Cluster:': { ...oneMode, ...testCluster },
      'Your own cluster:': ownCluster,
      'Clients:': clients,
      'Your application:': application,
    },
    examples: ['explore', 'explore --for 2h --mode zk', 'explore --set topic:min.insync.replicas=1'],
  },
  bisect: {
    summary: 'Find the release, or the one setting, that made an outage longer.',
    details: 'It measures both ends, and then as few steps between them as it can.',
    arguments: { '[experiment]': 'a name (see "list"), or a file such as ./mine.ts' },
    options: {
      'Search:': {
        good: text('<version>', 'version of Kafka, or server.properties, with the shorter outage'),
        bad: text('<version>', 'version of Kafka, or server.properties, with the longer one'),
        measure: text('<name>', 'number of run.json that became greater (default: produce.longestMs)'),
        seed: runOptions.seed,
        out: text('<dir>', 'folder for the results; an interrupted search resumes there'),
        dryRun: runOptions.dryRun,
      },
      'Cluster:': {
        mode: oneMode.mode,
        kafka: option('<version>', 'version for two server.properties', versions),
        ...sizeOptions,
        ...settings,
      },
      'Clients:': clients,
    },
    examples: [
      'bisect kill-leader --good 3.9.2 --bad 4.4.0',
      'bisect kill-leader --good old.properties --bad new.properties',
    ],
  },
  clients: {
    summary: 'Compare client libraries: what each one felt of the same failures.',
    details: 'It runs the suite "clients", or the named experiments, with every library.',
    arguments: { '[experiment...]': 'names (see "list"), or files such as ./mine.ts' },
    options: {
      client: text('<libraries>', 'only these, such as java,librdkafka (see "list clients")'),
      clientConfig: text('<file>', 'client.properties with the settings of your clients'),
      repeat: runOptions.repeat,
      ...bothModes,
      ...settings,
      retry: runOptions.retry,
      out: newFolder,
      dryRun: runOptions.dryRun,
    },
    examples: ['clients', 'clients kill-leader --client java,librdkafka', 'clients --mode kraft --repeat 3'],
  },
  alerts: {
    summary: 'Test alert rules: which ones fire, and how late.',
    details:
      'It runs a suite, and Prometheus evaluates your rules. Accepts rule files of Prometheus and PrometheusRule resources.',
    arguments: { '<file...>': 'files with alert rules, or patterns such as "rules/*.yml"' },
    options: {
      suite: option('<name>', `failures to cause: ${suites.join(', ')} (default: smoke)`, oneOf(suites)),
      ...bothModes,
      gate: yes('exit with status 1 if writes are unavailable for 10 s and no alert notices it'),
      out: newFolder,
      dryRun: runOptions.dryRun,
    },
    examples: [`alerts ${docsPath('alerts/kafka.rules.yml')}`, 'alerts "rules/*.yml" --suite nightly --gate'],
  },
  upgrade: {
    summary: 'Rehearse an upgrade, or a migration to KRaft: go or no-go.',
    details: 'It upgrades a test cluster under load, node by node, and writes a report.',
    options: {
      'Upgrade:': {
        from: option('<version>', 'the current version, or zk for a migration', versions),
        to: option('<version>', 'the new version, or kraft for a migration', versions),
        mode: option('<mode>', 'kraft or kraft-combined (default: kraft)', listOfModes),
        rollbackAfter: text(
          '<phase>',
          'also rehearse a rollback: after controllers or brokers, or after a phase of the migration',
        ),
        faultIn: list(
          '<phase=fault:target>',
          'break something during a phase, such as brokers=kill:active-controller; can be repeated',
        ),
        maxOutage: option('<duration>', 'longest outage of writes that you accept (default: 10s)', duration),
        maxReadOutage: option(
          '<duration>',
          'longest outage of reads that you accept (default: as for writes)',
          duration,
        ),
        maxGroupWait: option(
          '<duration>',
          'longest pause of a consumer group that you accept (default: any)',
          duration,
        ),
        brokerConfig: text('<file>', 'server.properties of your brokers'),
        topics: text('<file>', 'your topics, as kafka-topics.sh --describe prints them'),
        before: text('<dir>', 'results of experiments on the old version; needs --after'),
        after: text('<dir>', 'results of the same experiments on the new version'),
      },
      'Migration:': {
        kafka: option(
          '<version>',
          `version during the migration (default: ${defaultKafkaVersion})`,
          versions,
        ),
        // biome-ignore lint/suspicious/noThenProperty: an option is no function, so nothing waits for it
        then: option('<version>', 'upgrade to this version after the migration', versions),
        skipBroker: text('<broker>', 'do not restart this broker, to see that the migration waits for it'),
      },
      'Cluster:': { ...sizeOptions, ...zones, ...settings, ...security },
      'Clients:': clients,
      'Your pipeline:': {
        app: text('<command>', 'start it with the brokers in KAFKA_BOOTSTRAP_SERVERS'),
        ...pipeline,
      },
      'Runs:': {
        retry: no('do not retry an inconclusive rehearsal'),
        seed: runOptions.seed,
        out: newFolder,
        dryRun: runOptions.dryRun,
      },
    },
    examples: [
      'upgrade --from 3.9.2 --to 4.3.1',
      'upgrade --from 3.9.2 --to 4.3.1 --rollback-after brokers',
      'upgrade --from zk --to kraft --then 4.3.1 --dry-run',
    ],
  },
} satisfies Readonly<Record<string, CommandDefinition>>;

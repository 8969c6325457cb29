/** Commands that measure a change of somebody else. */
import { list, option, text, yes } from '../../request/option.ts';
import { application, newFolder, ownPipeline } from '../../request/shared-options.ts';
import { atMostOneDay, duration, rate } from '../../request/values.ts';
import type { CommandDefinition } from './definition.ts';

export const watchCommands = {
  watch: {
    summary: 'Measure a change that you make, on any cluster.',
    details:
      'It breaks nothing, and needs no Docker. It writes to a topic of its own until the command ends, until --for, or until Ctrl-C. If the command fails, the exit status is that of the command.',
    arguments: {
      '<address>': 'address of any broker, such as localhost:9092',
      '[command...]': 'after "--": the command that makes the change',
    },
    options: {
      'Change:': {
        for: option(
          '<duration>',
          'end after this time, such as 10m; a command is stopped then',
          atMostOneDay,
        ),
        maxOutage: option(
          '<duration>',
          'longest outage that you accept (default: 10s with a command, else any)',
          duration,
        ),
        allow: list(
          '<name>',
          "topic, group or setting that may change or stop, or a pattern such as 'ci-*'; also overlapping-restarts, latency or versions; can be repeated",
        ),
        requireChange: yes('exit with status 2 if Kafka shows no change: for scripts in CI'),
        recoverWithin: option(
          '<duration>',
          'how long to wait for a healthy cluster (default: 5m)',
          atMostOneDay,
        ),
      },
      'Cluster:': {
        clientConfig: text('<file>', 'client.properties, if clients need certificates or a login'),
        topic: text('<name>', 'use this empty topic instead of a new one, and leave it there'),
        rate: option('<n>', 'records a second, over all partitions (usually 30)', rate),
      },
      'Clients:': {
        client: text('<libraries>', 'also measure these client libraries, such as kafkajs,librdkafka'),
        app: application.app,
        appHealth: text(
          '<url>',
          'an address that answers while users are served; without --app, of a service that runs already',
        ),
      },
      'Your pipeline, which gets test records:': ownPipeline,
      'Output:': {
        out: newFolder,
        verbose: yes('print all measures'),
        dryRun: yes('check the permissions, say what it would do, and write nothing'),
      },
    },
    examples: [
      'watch localhost:9092 -- ./upgrade-kafka.sh',
      'watch kafka1:9093 --client-config client.properties',
      'watch localhost:9092 --for 10m --max-outage 5s',
    ],
  },
  mark: {
    summary: 'Add a line to the time line of a running watch.',
    arguments: { '<text...>': 'what happened' },
    examples: ['mark "node drained"'],
    isQuick: true,
  },
} satisfies Readonly<Record<string, CommandDefinition>>;

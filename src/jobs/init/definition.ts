import { clusterCommands } from '../../session/options/cluster-commands.ts';
import type { CommandDefinition } from '../../session/options/command.ts';
import { commaSeparated, option, text, yes } from '../../session/options/option.ts';
import { clusterSetup, racks } from '../../session/options/shared-options.ts';
import { oneOf } from '../../session/options/values.ts';

const { attach } = clusterCommands;
const { namespace, context, kafkaUser } = attach.options;

export const initCommand = {
  summary: 'Write kafka-chaos.yaml, so that "run" tests your own setup.',
  details:
    'It reads the settings and topics of a running cluster, or your files, and prints their risks. It does not change the cluster, copy secrets, or overwrite your files.',
  arguments: attach.arguments,
  commonOptions: {
    clientConfig: 'client.properties with your login and settings',
    client: 'your clients, such as java:producer=producer.properties',
    namespace: "Kubernetes namespace of Strimzi's Kafka resource",
    kafkaUser: "Strimzi's KafkaUser to log in as",
    brokerConfig: 'without a cluster: your server.properties',
    topics: 'without a cluster: output of kafka-topics.sh --describe',
    ci: 'also write a nightly workflow for github or gitlab',
    refresh: 'read the cluster again, and show what has changed',
  },
  options: {
    clientConfig: text(
      '<file>',
      'client.properties or Spring application.yml, with the login for the cluster and the settings of your producers and consumers',
    ),
    client: commaSeparated(
      text(
        '<libraries>',
        'your client libraries, separated by commas. Each can have a role, a version and its own file, as in java:producer:3.9=producer.properties',
      ),
    ),
    ci: option(
      '<service>',
      'also write a nightly workflow for github or gitlab; in an existing project, write only the workflow',
      oneOf(['github', 'gitlab']),
    ),
    refresh: yes(
      'read the cluster of this project again, update the copies in kafka-chaos/, and show what has changed',
    ),
    'Strimzi:': {
      namespace: { ...namespace, help: "Kubernetes namespace of Strimzi's Kafka resource" },
      context,
      kafkaUser,
    },
    'Files instead of a running cluster:': { ...clusterSetup, racks },
  },
  examples: [
    'init kafka1:9093 --client-config client.properties',
    'init --namespace kafka --kafka-user admin',
    'init --broker-config server.properties --topics topics.txt',
    'init --ci github',
    'init kafka1:9093 --refresh',
  ],
} satisfies CommandDefinition;

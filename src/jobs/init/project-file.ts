/** The text of a new kafka-chaos.yaml. */

import { stringify } from 'yaml';
import { pluralize } from '../../base/text/words.ts';
import { combineSettings, readTeamFiles } from '../../kafka/access/team-files.ts';
import { isController } from '../../kafka/setup/deployment.ts';
import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import { explainMissingGroupProtocol } from '../../model/cluster/group-protocol.ts';
import { modeNames, type StandingMode } from '../../model/cluster/mode.ts';
import { isDescribed, parseClients } from '../../model/cluster/team-client.ts';
import { proposeCompose } from './compose-proposal.ts';
import type { Draft } from './draft.ts';
import type { FoundSetup } from './original.ts';
import { findInRepository } from './repository.ts';
import { type Choice, chooseTestCluster, type TestCluster } from './test-cluster.ts';

export const projectPath = 'kafka-chaos.yaml';

export async function draftProject(found: FoundSetup): Promise<Draft> {
  const { original, files, notes, setup } = found;
  const compose = await proposeCompose();
  const explainConflict = (mode: StandingMode, version: string): string | undefined =>
    explainClientConflict(found, mode, version);
  const cluster = chooseTestCluster(original, { development: compose?.kafka, explainConflict });
  const { kafka, mode, brokers, security } = cluster;
  const summary = `${original.otherService ? 'a stand-in: ' : ''}Kafka ${kafka.value}, ${modeNames[mode.value]}, ${pluralize(brokers.value, 'broker')}, ${security.value ?? 'PLAINTEXT'}`;
  const conflict = explainConflict(mode.value, kafka.value);
  const hasControllers = mode.value === 'kraft' && setup?.brokerConfig?.deployment?.nodes.some(isController);
  const unread = `The settings of ${mode.value === 'zk' ? 'ZooKeeper itself' : 'the controllers themselves'} were not read. If you have changed any, add them to "set" in ${projectPath}.`;
  return {
    setup,
    files: [{ path: projectPath, text: formatProjectFile(cluster, found, compose?.text), summary }, ...files],
    notes: [
      ...Object.values(cluster).flatMap(({ note }) => note ?? []),
      ...(conflict
        ? [
            `This project cannot run yet: ${conflict}. Correct your client settings, or the test cluster in ${projectPath}.`,
          ]
        : []),
      ...notes,
      ...(compose ? [compose.note] : []),
      ...(mode.value === 'kraft-combined' || hasControllers || original.otherService ? [] : [unread]),
    ],
  };
}

function explainClientConflict(
  found: FoundSetup,
  mode: StandingMode,
  kafkaVersion: string,
): string | undefined {
  const { consumer } = splitByRole(combineSettings(readTeamFiles(found)), {});
  return explainMissingGroupProtocol(consumer['group.protocol'], found.brokerSettings, mode, {
    kafkaVersion,
  });
}

/** A key without a value is a comment with its example. */
const examples: Readonly<Record<string, string>> = {
  zones: '3',
  client: '[{ library: java, role: producer, version: 3.9.1, config: producer.properties }]',
  security: 'SASL_SSL:SCRAM-SHA-512',
  'broker-config': 'server.properties',
  topics: 'topics.txt',
  'client-config': 'client.properties',
};

function formatEntry(key: string, { value, note }: Choice): string {
  const line =
    value === undefined ? `# ${key}: ${examples[key]}` : stringify({ [key]: value }, { lineWidth: 0 }).trim();
  return note === undefined ? line : `# ${note}\n${line}`;
}

const formatFlow = (data: object): string =>
  stringify(data, { collectionStyle: 'flow', lineWidth: 0, schema: 'failsafe' }).trim();

const formatClients = (text: string | undefined): string =>
  parseClients(text).some(isDescribed)
    ? ['client:', ...parseClients(text).map(formatFlow)].join('\n  - ')
    : formatEntry('client', { value: text });

const exampleService = `# Your service, and the topics that it reads and writes.
# service-command: python invoices.py
# service-client: librdkafka
# input: orders
# output: invoices`;

function formatProjectFile(cluster: TestCluster, found: FoundSetup, service = exampleService): string {
  const { paths, client } = found;
  const racks = found.setup?.racks;
  const setting =
    cluster.mode.value === 'zk' ? 'zookeeper:tickTime=2000' : 'controller:broker.session.timeout.ms=9000';
  const entries = Object.entries(cluster).map(([key, choice]) => formatEntry(key, choice));
  // An installation outside the repository has another path on the machine of each colleague.
  const schema = findInRepository('node_modules/kafka-chaos/docs/kafka-chaos.schema.json');
  return `${schema === undefined ? '' : `# yaml-language-server: $schema=${schema}\n`}# "kafka-chaos run" boots a test cluster with this setup, and shows which failures it survives.
# The keys are the long options of "run", and options override them. Paths are relative to this file.

${entries.join('\n')}

# Your broker settings and topics, and any settings that these files do not have.
${formatEntry('broker-config', { value: paths.brokerConfig })}
${formatEntry('topics', { value: paths.topics })}${racks ? `\nracks: ${formatFlow(racks)}` : ''}
# set: [${setting}]

# Your producer and consumer settings. Without "client", their names decide which library is tested.
# Without both, the Java client with its defaults stands for your clients.
${formatEntry('client-config', { value: paths.clientConfig })}
${formatClients(client)}

${service}

# The longest outage that your users accept. Without it, an outage may last as long as your timeouts explain.
# max-outage: 30s
# The limit for rolling restarts, "upgrade" and "watch". A clean shutdown moves the leaders at once.
# max-planned-outage: 5s
# Your limits for other metrics.
# limits: { recovery.afterStartMs: 30s }

# Known weaknesses that you accept, each with its reason.
# accept: { broker-hangs: { max-outage: 70s, of: [clients, service], why: we keep a timeout of 60 s } }

# Your own suites, such as for "kafka-chaos run --suite merge".
# suites: { merge: [broker-crashes, broker-hangs] }
`;
}

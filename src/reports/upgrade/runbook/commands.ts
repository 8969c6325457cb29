/** The commands of the runbook, for a POSIX shell. test/live/upgrades/runbook.test.ts executes them. */

import { findInterBrokerListener } from '../../../model/cluster/listeners.ts';
import { migrationGates } from '../../../model/cluster/migration.ts';
import type { Check } from './blocks.ts';
import { getPrefix } from './controller-listener.ts';
import type { Properties } from './properties.ts';
import { getInstallation, isUsed } from './variables.ts';

export const connect = (tool: string): string =>
  `${tool} --bootstrap-server "$BOOTSTRAP" --command-config "$ADMIN_CONFIG"`;

/** The shell refuses the command if the variable is empty. */
export const requireValue = (name: string): string => `"\${${name}:?}"`;

export const topicsTool = connect('kafka-topics.sh');
export const configsTool = connect('kafka-configs.sh');

export const startKafka = (version: string): string => `start_kafka "${getInstallation(version)}"`;

export const stopKafka = 'stop_kafka';

export const areReplicasInSync: Check = {
  meaning: 'All replicas are in sync.',
  command: `${topicsTool} --describe --under-replicated-partitions`,
  output: '',
};

export const isBrokerRunning: Check = {
  meaning: 'This broker is registered.',
  command: `${connect('kafka-broker-api-versions.sh')} | grep -c "(id: $NODE_ID "`,
  output: '1',
};

/** The columns before the lag differ between versions. */
export const isControllerCaughtUp: Check = {
  meaning: 'This controller has caught up with the active one.',
  command: `${connect('kafka-metadata-quorum.sh')} describe --replication | awk -v id="$NODE_ID" '$1 == id { print $(NF - 3) }'`,
  output: '0',
};

export const isInstalled = (version: string): Check => ({
  meaning: `Kafka ${version} runs with the Java of this machine.`,
  command: `"${getInstallation(version)}/bin/kafka-topics.sh" --version | cut -d ' ' -f 1`,
  output: version,
});

/** The rehearsal waits for the same metric. */
export function passGate(phase: keyof typeof migrationGates, meaning: string): Check {
  const { metric, value } = migrationGates[phase];
  const output = value === 'the number of brokers' ? '$BROKER_COUNT' : String(value);
  return { meaning, command: `read_metric ${metric}`, output };
}

/** A JAAS file has the logins that are not among the settings. */
function hasJaasFile(brokers: Properties): boolean {
  const { name, protocol } = findInterBrokerListener(brokers);
  const hasLogin = Object.keys(brokers).some(
    (key) => key.startsWith(getPrefix(name)) && key.endsWith('jaas.config'),
  );
  return isOn(brokers, 'zookeeper.set.acl') || (protocol.startsWith('SASL') && !hasLogin);
}

const isOn = (settings: Properties, key: string): boolean => settings[key]?.toLowerCase() === 'true';

/**
 * The shell functions that the steps call.
 * @param code all commands of the steps
 * @param brokers their settings show how to log in to ZooKeeper
 */
export function declareFunctions(code: string, brokers: Properties): string[] {
  const login = hasJaasFile(brokers)
    ? 'KAFKA_OPTS="$KAFKA_OPTS -Djava.security.auth.login.config=$JAAS_FILE" '
    : '';
  const tls = isOn(brokers, 'zookeeper.ssl.client.enable') ? ' -zk-tls-config-file "$CONFIG"' : '';
  const jmx = isUsed('read_metric', code) ? 'JMX_PORT="$CONTROLLER_JMX_PORT" ' : '';
  const functions = {
    start_kafka: [
      '# If systemd or a container runs Kafka, or if two nodes share a machine, adapt these two functions.',
      `start_kafka() { ${login}${jmx}"$1/bin/kafka-server-start.sh" -daemon "$CONFIG"; }`,
      'stop_kafka() { while kafka-server-stop.sh >/dev/null; do sleep 1; done; }',
    ],
    zk: [`zk() { ${login}zookeeper-shell.sh "$ZOOKEEPER"${tls} "$@"; }`],
    read_metric: [
      'read_metric() {',
      '  kafka-jmx.sh --jmx-url "service:jmx:rmi:///jndi/rmi://localhost:$CONTROLLER_JMX_PORT/jmxrmi" --one-time true \\',
      `    --object-name "kafka.controller:type=KafkaController,name=$1" --report-format tsv 2>/dev/null | awk '/:Value/ { print $2 }'`,
      '}',
    ],
  };
  return Object.entries(functions).flatMap(([name, lines]) => (isUsed(name, code) ? lines : []));
}

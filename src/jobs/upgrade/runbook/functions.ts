/** The shell functions that the steps call. They follow the variables. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these placeholders are those of the shell

import type { Properties } from '../model/edit.ts';
import { processFunctions, stopZooKeeperFunction } from './processes.ts';
import { isUsed } from './variables.ts';

/** Kafka's script would open the port to the network, without a login. */
const openLocalJmx = [
  '  JMX=${CONTROLLER_JMX_PORT:+"-Dcom.sun.management.jmxremote.port=$CONTROLLER_JMX_PORT \\',
  '    -Dcom.sun.management.jmxremote.host=127.0.0.1 -Djava.rmi.server.hostname=127.0.0.1"}',
];

const readMetric = [
  'read_metric() {',
  '  kafka-jmx.sh --jmx-url "service:jmx:rmi:///jndi/rmi://127.0.0.1:$CONTROLLER_JMX_PORT/jmxrmi" \\',
  '    --object-name "kafka.controller:type=KafkaController,name=$1" --one-time true --report-format tsv \\',
  "    2>/dev/null | awk '/:Value/ { print $2 }'",
  '}',
];

/**
 * @param code all commands of the steps
 * @param brokers their settings show how to connect to ZooKeeper
 */
export function declareFunctions(code: string, brokers: Properties): string[] {
  const hasMetrics = isUsed('read_metric', code);
  return [
    '',
    "# Run these functions as Kafka's user.",
    ...processFunctions,
    ...(isUsed('stop_zookeeper', code) ? [stopZooKeeperFunction] : []),
    '# With systemd, call systemctl instead, and give the unit the installation in $1 and these options.',
    'start_kafka() {',
    '  require_stopped || return',
    ...(hasMetrics ? openLocalJmx : []),
    `  KAFKA_HEAP_OPTS="$HEAP_OPTS" KAFKA_OPTS="$JVM_OPTS${hasMetrics ? ' $JMX' : ''}" "$1/bin/kafka-server-start.sh" -daemon "$CONFIG"`,
    '}',
    ...(isUsed('zk', code) ? declareZooKeeperShell(brokers) : []),
    ...(hasMetrics ? readMetric : []),
  ];
}

function declareZooKeeperShell(brokers: Properties): string[] {
  const hasTls = brokers['zookeeper.ssl.client.enable']?.toLowerCase() === 'true';
  // The shell does not run config providers.
  const file = brokers['config.providers'] ? '$ZOOKEEPER_TLS_FILE' : '$CONFIG';
  return [
    'zk() {',
    '  KAFKA_OPTS="${ZOOKEEPER_JAAS_FILE:+-Djava.security.auth.login.config=$ZOOKEEPER_JAAS_FILE}" \\',
    `    zookeeper-shell.sh "$ZOOKEEPER"${hasTls ? ` -zk-tls-config-file "${file}"` : ''} "$@"`,
    '}',
  ];
}

/**
 * The commands of the runbook, for a POSIX shell on Linux. The tests in test/live/upgrades execute them.
 */

import { migrationGates } from '../../../model/cluster/migration.ts';
import { type Command, commands, formatWithLogin } from '../model/commands.ts';
import type { Check } from './blocks.ts';
import { getInstallation } from './variables-file.ts';

/** A command of the report, with the address and the login of variables.sh. */
export const useVariables = (command: Command): string =>
  formatWithLogin(command, '"$BOOTSTRAP"', '"$ADMIN_CONFIG"');

export const connect = (tool: string): string =>
  useVariables({ text: `${tool} --bootstrap-server HOST:9092` });

/** The shell refuses the command if the variable is empty. */
export const requireValue = (name: string): string => `"\${${name}:?}"`;

export const topicsTool = connect('kafka-topics.sh');
export const configsTool = connect('kafka-configs.sh');
export const listBrokers = connect('kafka-broker-api-versions.sh');

export const startKafka = (version: string): string => `start_kafka "${getInstallation(version)}"`;

export const stopKafka = (role: 'broker' | 'controller'): string => `stop_kafka ${role}`;

/** A way back often begins with a node that did not start. */
export const stopIfRunning = (role: 'broker' | 'controller'): string => `stop_if_running ${role}`;

export const requireCleanShutdown = 'require_clean_shutdown';

/** With a wrong path, a clean shutdown would look unclean, and the broker would stay down. */
export const hasLogDirectories: Check = {
  meaning: "LOG_DIRS has this broker's log directories.",
  command: 'list_dirs_without meta.properties',
  output: '',
};

export const isRunningVersion = (version: string): Check => ({
  meaning: `This node runs Kafka ${version}.`,
  command: 'read_version',
  output: version,
});

export const areReplicasInSync: Check = {
  meaning: 'All replicas are in sync.',
  command: useVariables(commands.listUnderReplicated),
  output: '',
};

export const isBrokerRunning: Check = {
  meaning: 'This broker answers.',
  command: `${listBrokers} | grep -c "(id: $NODE_ID .* -> ("`,
  output: '1',
};

/** The columns before the lag differ between versions. */
export const isControllerCaughtUp: Check = {
  meaning: 'This controller has caught up with the active one.',
  command: `${useVariables(commands.describeVoters)} | awk -v id="$NODE_ID" '$1 == id { print $(NF - 3) }'`,
  output: '0',
};

export const areVotersCaughtUp: Check = {
  meaning: 'No controller is down or behind.',
  command: `${useVariables(commands.describeVoters)} | awk '$(NF) == "Follower" && $(NF - 3) != 0'`,
  output: '',
};

export const isInstalled = (version: string): Check => ({
  meaning: `This machine's Java can run Kafka ${version}.`,
  command: `"${getInstallation(version)}/bin/kafka-topics.sh" --version | cut -d ' ' -f 1`,
  output: version,
});

/** Unlike most znodes, this one is not readable without the brokers' identity. */
export const canUseZooKeeper: Check = {
  meaning: "You have the brokers' permissions in ZooKeeper.",
  command: "zk ls /config/users 2>/dev/null | grep -c '^\\['",
  output: '1',
};

/** Kafka would accept a placeholder as a password or a path. @returns no check if the lines have none */
export function hasNoPlaceholders(lines: readonly string[]): Check[] {
  const pattern = '^[^#]*(<(your|a new|the) |[$][{][A-Z_]+[}])';
  if (!lines.some((line) => new RegExp(pattern).test(line))) return [];
  return [
    { meaning: 'All placeholders are replaced.', command: `grep -cE '${pattern}' "$CONFIG"`, output: '0' },
  ];
}

/** The rehearsal waits for the same metric. */
export function passGate(phase: keyof typeof migrationGates, meaning: string): Check {
  const { metric, value } = migrationGates[phase];
  const output = value === 'the number of brokers' ? '$BROKER_COUNT' : String(value);
  return { meaning, command: `read_metric ${metric}`, output };
}

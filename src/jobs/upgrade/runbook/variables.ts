/** What only the team knows. The runbook begins with the variables that its steps use. */

import { formatCommand } from '../../../base/format-command.ts';
import type { Properties } from '../model/edit.ts';

const ofCluster = {
  BOOTSTRAP: 'the inter-broker listeners of several brokers, as HOST:PORT,HOST:PORT',
  ADMIN_CONFIG: 'client properties for that listener, of a super user; /dev/null without TLS and SASL',
  BROKER_COUNT: 'the number of brokers',
  MIN_ISR: 'the min.insync.replicas that is in effect on your brokers',
  ZOOKEEPER: 'your zookeeper.connect, with its path if it has one',
  ZOOKEEPER_JAAS_FILE: "the brokers' JAAS file, if they log in to ZooKeeper with SASL",
  ZOOKEEPER_TLS_FILE: 'a file with your zookeeper.ssl.* settings, without config providers',
  VOTERS: '3 or 5 new controllers, as ID@HOST:PORT,ID@HOST:PORT; no broker may have these ids',
  CONTROLLER_PRINCIPALS: "the controllers' certificates after your mapping rules, as User:NAME;User:NAME",
  CONTROLLER_TRUST_STORE: "the path of a PKCS12 trust store for the controllers' certificates",
  CHECK_TOPIC: 'a topic that does not exist yet, with a name that your topic policy accepts',
  CHECK_TOPIC_OPTIONS: 'the options that your topic policy requires, such as --replication-factor 3',
};

const ofNode = {
  NODE_ID: "this node's id; a broker has it in meta.properties",
  CONFIG: "the path of this node's properties file",
  HEAP_OPTS: "this node's KAFKA_HEAP_OPTS, such as -Xms6g -Xmx6g",
  JVM_OPTS: "this node's KAFKA_OPTS, such as its JAAS file and its agents",
};

const ofController = {
  CONTROLLER_ADDRESS: "this controller's HOST:PORT in VOTERS",
  METADATA_DIR: 'a new directory for the metadata log',
  CONTROLLER_KEY_STORE: "the path of a PKCS12 key store with this controller's certificate",
  CONTROLLER_JMX_PORT: 'a free port, on which the checks read metrics; only this machine can reach it',
};

const ofZooKeeper = { ZOOKEEPER_CONFIG: "the path of this server's zookeeper.properties or zoo.cfg" };

type Variable = keyof (typeof ofCluster & typeof ofNode & typeof ofController);

export const inFile = (name: Variable): string => `\${${name}}`;

const nameInstallation = (version: string): string => `KAFKA_${version.replaceAll(/\W/g, '_')}`;

/** The folder of a Kafka version, for a shell. */
export const getInstallation = (version: string): string => `$${nameInstallation(version)}`;

export const isUsed = (name: string, code: string): boolean => new RegExp(`\\b${name}\\b`).test(code);

/**
 * @param code all commands and files of the runbook
 * @param brokers the values that their file has are filled in
 */
export function declareVariables(code: string, versions: readonly string[], brokers: Properties): string[] {
  const installations = versions.map((version) => [
    nameInstallation(version),
    `the folder in which Kafka ${version} is installed`,
  ]);
  const groups: Record<string, Record<string, string>> = {
    'The same for all nodes:': { ...Object.fromEntries(installations), ...ofCluster },
    'Different for each node:': ofNode,
    'Only for a controller:': ofController,
    'Only for a ZooKeeper server:': ofZooKeeper,
  };
  const known: Record<string, string | undefined> = {
    CHECK_TOPIC: 'kraft-migration-check',
    MIN_ISR: brokers['min.insync.replicas'],
    ZOOKEEPER: brokers['zookeeper.connect'],
    VOTERS: brokers['controller.quorum.voters'],
  };
  const declare = ([name, meaning]: [string, string]): string => {
    const value = known[name] ?? '';
    const isUsable = /^[\w@:,./[\]-]*$/.test(value);
    return `${`${name}=${formatCommand([isUsable ? value : ''])}`.padEnd(24)} # ${meaning}`;
  };
  return Object.entries(groups).flatMap(([comment, variables]) => {
    const used = Object.entries(variables).filter(([name]) => isUsed(name, code));
    return used.length === 0 ? [] : [`# ${comment}`, ...used.map(declare), ''];
  });
}

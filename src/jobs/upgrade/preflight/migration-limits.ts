/** What a migration requires of the brokers before it begins. These checks also work in a dry run. */

import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findRealState } from '../../../kafka/setup/real-state.ts';
import { findListenerProtocol } from '../../../model/cluster/listeners.ts';
import { kraftAuthorizer, zooKeeperAuthorizer } from '../../../model/cluster/migration.ts';
import { compareVersions, getRelease } from '../../../model/cluster/mode.ts';
import type { Properties } from '../model/edit.ts';
import { type SetupProblem, splitList, type Upgrade, unknownValue } from './finding.ts';
import { withBridgeProtocol } from './protocol-version.ts';

export function checkMigrationLimits(files: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  const { settings, operator } = findRealState(files);
  const isStrimzi = (files.brokerConfig?.cluster ?? operator) !== undefined;
  const release = getRelease(upgrade.via ?? upgrade.from);
  return [
    ...requireBrokerId(settings),
    ...requireProtocol(withBridgeProtocol(settings, upgrade), release),
    ...refuseEarlyRoles(settings),
    ...refuseTakenId(settings),
    // The operator replaces the authorizer and the listeners itself.
    ...(isStrimzi
      ? requireMessageFormat(settings, release)
      : [...replaceAuthorizer(settings), ...removeControlPlane(settings)]),
    // Only a file shows super.users.
    ...requireControllerLogin(files.brokerConfig?.settings ?? {}),
  ];
}

function requireBrokerId(settings: Properties): SetupProblem[] {
  const id = settings['broker.id'] ?? settings['node.id'];
  const generation = settings['broker.id.generation.enable']?.toLowerCase();
  if ((id ?? '-1') !== '-1' || generation === 'false') return [];
  // A file without an id can also be an excerpt, or get its id from the start script.
  const isCertain = id === '-1' || generation === 'true';
  if (!isCertain && settings['zookeeper.connect'] === undefined) return [];
  return [
    {
      names: ['broker.id'],
      severity: isCertain ? 'blocking' : 'required',
      problem:
        'the file sets no broker.id, and a broker with a generated id does not start in migration mode',
      remedy: "set broker.id to the id in each broker's meta.properties, and disable the generation of ids",
      // While ids are generated, Kafka rejects a configured id above reserved.broker.max.id.
      edit: { 'broker.id': unknownValue, 'broker.id.generation.enable': 'false' },
      step: 'preparation',
    },
  ];
}

/** Brokers register with their protocol version, which must equal the metadata version of the controllers. */
function requireProtocol(settings: Properties, release: string): SetupProblem[] {
  const key = 'inter.broker.protocol.version';
  const protocol = /^\d+\.\d+/.exec(settings[key] ?? '')?.[0] ?? release;
  if (compareVersions(protocol, release) >= 0) return [];
  const hasSeveralDisks = splitList(settings['log.dirs'] ?? settings['log.dir']).length > 1;
  const [least, broker] = hasSeveralDisks
    ? ['3.7', 'a broker with several log directories']
    : [compareVersions(release, '3.9') < 0 ? '3.4' : '3.6', 'a broker']; // KAFKA-17457
  const isRefused = compareVersions(protocol, least) < 0;
  return [
    {
      names: [key],
      severity: isRefused ? 'blocking' : 'required',
      problem: isRefused
        ? `in migration mode, ${broker} needs ${key} ${least} or newer, not ${protocol}`
        : `controllers with the metadata version ${release} do not accept brokers with ${key}=${protocol}`,
      remedy: `set ${key}=${release} in a separate rolling restart before the migration`,
      edit: { [key]: release },
      step: 'preparation',
    },
  ];
}

/** Kafka ignores this setting, but the operator compares it with the metadata version. */
function requireMessageFormat(settings: Properties, release: string): SetupProblem[] {
  const key = 'log.message.format.version';
  if (getRelease(settings[key] ?? release) === release) return [];
  const problem = `Strimzi does not begin a migration on Kafka ${release} with ${key}=${settings[key]}`;
  return [
    {
      names: [key],
      severity: 'required',
      problem,
      remedy: 'remove it from spec.kafka.config',
      edit: { [key]: null },
    },
  ];
}

/** A file without `zookeeper.connect` can be the one that the brokers will have after the migration. */
function refuseEarlyRoles(settings: Properties): SetupProblem[] {
  if (!settings['process.roles']?.includes('broker') || !settings['zookeeper.connect']) return [];
  const problem =
    'with process.roles, a broker does not register in ZooKeeper, so the migration never begins';
  const remedy = 'remove it until the brokers restart in KRaft mode';
  return [{ severity: 'blocking', problem, remedy, edit: { 'process.roles': null } }];
}

function refuseTakenId(settings: Properties): SetupProblem[] {
  const id = settings['broker.id'];
  if (!splitList(settings['controller.quorum.voters']).some((voter) => voter.startsWith(`${id}@`))) return [];
  const problem = `a controller in controller.quorum.voters has the id of broker ${id}`;
  return [{ severity: 'blocking', problem, remedy: 'give the controllers ids that no broker has' }];
}

/** The brokers need the old authorizer until they leave ZooKeeper, so the finding has no edit. */
function replaceAuthorizer(settings: Properties): SetupProblem[] {
  if (settings['authorizer.class.name'] !== zooKeeperAuthorizer) return [];
  const problem = 'a broker with AclAuthorizer does not start in KRaft mode';
  const remedy = `use ${kraftAuthorizer} on the controllers, and on each broker when it restarts in KRaft mode`;
  return [{ names: ['authorizer.class.name'], severity: 'required', problem, remedy, step: 'kraft-brokers' }];
}

/** Until a controller has loaded the ACLs, it admits only super users. */
function requireControllerLogin(settings: Properties): SetupProblem[] {
  const [listener] = splitList(settings['controller.listener.names']);
  const isAnonymous = listener !== undefined && findListenerProtocol(settings, listener) === 'PLAINTEXT';
  const hasAcls = /\.(Acl|Standard)Authorizer$/.test(settings['authorizer.class.name'] ?? '');
  if (!isAnonymous || !hasAcls || settings['super.users']?.includes('User:ANONYMOUS')) return [];
  const problem = `all nodes are User:ANONYMOUS on the listener ${listener}, and the controllers will reject them`;
  const remedy = `use mutual TLS or SASL for ${listener}, and add the users of the nodes to super.users`;
  return [{ names: ['controller-login'], severity: 'required', problem, remedy }];
}

function removeControlPlane(settings: Properties): SetupProblem[] {
  const listener = settings['control.plane.listener.name'];
  if (!listener) return [];
  const problem = 'a broker with control.plane.listener.name does not start in KRaft mode';
  const remedy = `remove it when each broker restarts in KRaft mode, and do not name the controller listener ${listener}`;
  return [
    { names: ['control.plane.listener.name'], severity: 'required', problem, remedy, step: 'kraft-brokers' },
  ];
}

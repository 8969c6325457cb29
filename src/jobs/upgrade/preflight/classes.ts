/** Looks up the classes of a configuration in Kafka's jars. All other classes are plug-ins. */

import type { Gap } from '../../../base/gap.ts';
import { kraftAuthorizer, zooKeeperAuthorizer } from '../../../model/cluster/migration.ts';
import type { Properties } from '../model/edit.ts';
import { hasClass, type Releases } from './ask-kafka.ts';
import { type Inspection, type SetupProblem, splitList } from './finding.ts';

const className = /^([a-z]\w*\.)+[A-Z][\w$]*$/;
const ownPackage = /^(org\.apache\.)?kafka\./;

export function listClasses(key: string, value: string): string[] {
  // The rest of a JAAS line has passwords.
  if (key.endsWith('sasl.jaas.config')) return value.match(/^[a-z][\w.]+(?=\s+required\b)/) ?? [];
  const hasClasses = /\.(class|class\.name|reporters|assignors|providers)$/.test(key);
  return hasClasses ? splitList(value).filter((item) => className.test(item)) : [];
}

export async function checkClasses(
  settings: Properties,
  { before, after }: Releases,
  isMigration: boolean,
): Promise<Inspection> {
  const uses = Object.entries(settings).flatMap(([key, value]) =>
    listClasses(key, value).map((name) => ({ key, name })),
  );
  const inspection: Inspection = { findings: [], notChecked: [] };
  for (const [name, same] of Map.groupBy(uses, (use) => use.name)) {
    const keys = same.map(({ key }) => key);
    const isReplacedLater = isMigration && name === zooKeeperAuthorizer;
    if (isReplacedLater || name.startsWith('com.sun.security.')) continue;
    const isOwn = ownPackage.test(name);
    if (isOwn && (await hasClass(after, name))) continue;
    if (isOwn && (await hasClass(before, name)))
      inspection.findings.push(describeRemoved(name, keys, after.kafkaVersion));
    else if (isOwn && keys.includes('authorizer.class.name') && name.endsWith('AclAuthorizer'))
      inspection.findings.push(describeOutdated(name, before.kafkaVersion));
    else inspection.notChecked.push(describePlugIn(name, keys, after.kafkaVersion, isMigration));
  }
  return inspection;
}

function describeRemoved(name: string, keys: readonly string[], version: string): SetupProblem {
  const problem = `Kafka ${version} no longer has the class ${name}`;
  const successor = name
    .replace('.oauthbearer.secured.', '.oauthbearer.')
    .replace(/^kafka\..*\.AclAuthorizer$/, kraftAuthorizer);
  if (successor === name)
    return { severity: 'blocking', problem, remedy: `remove it from ${keys.join(', ')}` };
  const edit = Object.fromEntries(keys.map((key) => [key, successor]));
  return { severity: 'blocking', problem, remedy: `use ${successor}`, edit };
}

/** The runbook would copy it to the controllers, as if it were a plug-in. */
const describeOutdated = (name: string, version: string): SetupProblem => ({
  severity: 'blocking',
  problem: `Kafka ${version} does not have the class ${name}, so your brokers cannot be running with this file`,
  remedy: `pass the file that they use today; with ZooKeeper, Kafka's authorizer is ${zooKeeperAuthorizer}`,
});

function describePlugIn(name: string, keys: string[], version: string, isMigration: boolean): Gap {
  if (isMigration && keys.includes('authorizer.class.name')) {
    return {
      subject: `whether the authorizer ${name} works without ZooKeeper`,
      reason: "it must also run on the controllers, and the migration copies only Kafka's own ACLs",
    };
  }
  return {
    subject: `the plug-in ${name}`,
    reason: ownPackage.test(name)
      ? `neither version of Kafka has this class; if an earlier Kafka had it, your brokers no longer run with this file`
      : `it is not part of Kafka, so make sure that it supports Kafka ${version} in KRaft mode`,
  };
}

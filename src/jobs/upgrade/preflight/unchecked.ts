/** The parts of the user's files that neither the rehearsal nor Kafka's parser can check. */

import type { Gap } from '../../../base/gap.ts';
import { belongsToCluster } from '../../../kafka/setup/broker-config.ts';
import { isUnresolved } from '../../../kafka/setup/broker-properties.ts';
import { securitySettings } from '../../../kafka/setup/broker-security.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import type { Releases } from './ask-kafka.ts';
import { listClasses } from './classes.ts';
import { needsDynamicQuorum } from './controller-quorum.ts';
import { listNames } from './finding.ts';
import { findDocumented, selectParsable } from './parser-input.ts';

/** @param leftOut the keys that the test cluster does not use */
export function listUnchecked(
  { brokerConfig }: SetupFiles,
  releases: Releases,
  leftOut: { ofBrokers: readonly string[]; ofTopics: readonly string[] },
): Gap[] {
  const settings = brokerConfig?.settings ?? {};
  const parsed = selectParsable(settings, releases);
  // traits.ts names the settings of a cluster that matter.
  const skipped = leftOut.ofBrokers.filter(
    (key) => !(key in parsed || belongsToCluster(key) || listClasses(key, settings[key]!).length > 0),
  );
  const explain = (key: string): string => {
    if (isUnresolved(settings[key]!) || key.startsWith('config.providers'))
      return 'kafka-chaos does not run config providers';
    return findDocumented(key, releases)
      ? 'the test cluster does not have your files and hosts'
      : "Kafka's brokers have no such setting";
  };
  const unchecked = [
    ...Array.from(Map.groupBy(skipped, explain), ([reason, keys]) => ({ subject: listNames(keys), reason })),
    Object.keys(settings).some((key) => securitySettings.test(key)) && {
      subject: 'your own certificates, logins and permissions',
      reason: 'the test cluster does not use them',
    },
    needsDynamicQuorum(settings) && {
      subject: 'whether your controllers start without controller.quorum.voters',
      reason: 'they do only if kafka-features.sh describe shows the finalized level 1 for kraft.version',
    },
    leftOut.ofTopics.length > 0 && {
      subject: `${listNames(leftOut.ofTopics)} of your topics`,
      reason: 'the test cluster cannot use these settings',
    },
  ];
  return unchecked.filter((each) => each !== false);
}

/** Checks the present state of the user's cluster. The test cluster is new, so no rehearsal can show it. */

import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findRealNodes } from '../../../kafka/setup/real-nodes.ts';
import { findRealState, type RealState } from '../../../kafka/setup/real-state.ts';
import { listHosts } from '../../../model/cluster/description.ts';
import { compareVersions, getRelease } from '../../../model/cluster/mode.ts';
import { commands, fillIn, formatWithLogin } from '../model/commands.ts';
import { listNames, raisesMetadataVersion, type SetupProblem, type Upgrade } from './finding.ts';

const unregisterBroker = { text: formatWithLogin(commands.unregisterBroker) };

export function checkPresentState(files: SetupFiles, upgrade: Upgrade): SetupProblem[] {
  const state = findRealState(files);
  const update = files.origin === undefined ? 'update your files' : 'run "init --refresh"';
  return [
    ...checkOperator(state),
    ...checkMetadataVersion(state, upgrade),
    ...checkFencedBrokers(state, files, upgrade),
    ...checkMigration(state, files, upgrade),
    ...checkReassignments(state),
  ].map((finding) => ({ ...finding, remedy: `${finding.remedy}; then ${update}` }));
}

/** A newer operator waits for a supported Kafka version, and a new controller pool for the migration. */
const endsWithUpgrade = /Unsupported Kafka\S*version|invalid roles/i;

function checkOperator({ operator }: RealState): SetupProblem[] {
  if (operator?.isPaused) {
    const problem = 'the reconciliation of your Kafka resource is paused, so Strimzi will not upgrade it';
    return [
      {
        names: ['operator-paused'],
        severity: 'required',
        problem,
        remedy: 'remove the annotation strimzi.io/pause-reconciliation',
      },
    ];
  }
  if (operator?.notReady !== undefined) {
    return [
      {
        names: ['operator-not-ready'],
        severity: endsWithUpgrade.test(operator.notReady) ? 'required' : 'blocking',
        problem: `Strimzi reports that your cluster is not ready ("${operator.notReady}")`,
        remedy: "fix the cause, which the operator's log explains",
      },
    ];
  }
  if (!operator?.isOutdated) return [];
  const problem = 'Strimzi has not finished applying the last change of your Kafka resource';
  return [
    { names: ['operator-busy'], severity: 'required', problem, remedy: 'wait until the resource is ready' },
  ];
}

function checkMetadataVersion({ metadataVersion, operator }: RealState, upgrade: Upgrade): SetupProblem[] {
  if (!upgrade.mode.startsWith('kraft')) return [];
  const release = getRelease(upgrade.from);
  const isBehind = compareVersions(getRelease(metadataVersion ?? release), release) < 0;
  if (operator?.metadataFailure !== undefined) {
    return [
      {
        names: ['metadata-update-failed'],
        // Otherwise, Kafka may only have refused a downgrade.
        severity: isBehind && raisesMetadataVersion(upgrade) ? 'blocking' : 'required',
        problem: `Strimzi's last update of the metadata version failed ("${operator.metadataFailure}")`,
        remedy: `find the cause in the operator's log; if a removed broker is still registered, run ${unregisterBroker.text}`,
      },
    ];
  }
  if (!isBehind) return [];
  return [
    {
      severity: 'optional',
      problem: `your metadata version ${metadataVersion} is older than Kafka ${upgrade.from}, so the last upgrade was not finalized`,
      remedy: `upgrade the metadata version to ${release} first`,
    },
  ];
}

/** The controller compares a new feature level with the last registration of every broker, fenced or not. */
function checkFencedBrokers(
  { fencedBrokers = [] }: RealState,
  { partitions = [] }: SetupFiles,
  upgrade: Upgrade,
): SetupProblem[] {
  return fencedBrokers.map((id) => {
    // A broker with replicas may only have been restarting.
    const hasReplicas = partitions.some((partition) => listHosts(partition).includes(`${id}`));
    const severity = hasReplicas ? 'required' : 'blocking';
    return {
      names: ['fenced-broker'],
      severity: raisesMetadataVersion(upgrade) ? severity : 'optional',
      problem: `broker ${id} is fenced but still registered, and Kafka refuses a metadata version that this broker does not support`,
      remedy: `start the broker, or if it was removed, run ${fillIn(unregisterBroker, { ID: `${id}` })}`,
    };
  });
}

function checkMigration(
  { migrationSign, operator }: RealState,
  files: SetupFiles,
  { from, to, mode }: Upgrade,
): SetupProblem[] {
  if (migrationSign === undefined || mode === 'zk-to-kraft') return [];
  // On a broker in KRaft mode, the setting can be a leftover.
  const isCertain = operator?.metadataState !== undefined || findRealNodes(files).mode === 'zk';
  // A patch keeps the metadata version, and can be what a stuck migration needs.
  const isPatch = getRelease(from) === getRelease(to);
  const consequence = isPatch
    ? 'the rehearsal does not cover a cluster in that state'
    : 'the metadata version cannot change during a migration';
  return [
    {
      names: ['unfinished-migration'],
      severity: isCertain && !isPatch ? 'blocking' : 'required',
      problem: `your migration to KRaft ${isCertain ? 'is' : 'seems to be'} unfinished (${migrationSign}), and ${consequence}`,
      remedy: 'finalize the migration or roll it back',
    },
  ];
}

function checkReassignments({ reassignedTopics = [] }: RealState): SetupProblem[] {
  if (reassignedTopics.length === 0) return [];
  return [
    {
      names: ['reassignment'],
      severity: 'required',
      problem: `partitions of ${listNames(reassignedTopics)} are being reassigned, but the rehearsal assumes that all replicas are in sync`,
      remedy: 'wait until the reassignment is complete, or cancel it',
    },
  ];
}

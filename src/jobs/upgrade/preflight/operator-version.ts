/** Checks that Strimzi's operator can run each stage. The test cluster has no operator. */

import { joinWithOr } from '../../../base/text/words.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import { findManager, findRealState } from '../../../kafka/setup/real-state.ts';
import {
  hasV1Api,
  needsApiConversion,
  strimziReleases,
  supportsMigration,
  supportsZooKeeper,
} from '../../../kafka/setup/strimzi/releases.ts';
import { compareVersions, getRelease } from '../../../model/cluster/mode.ts';
import { listStages, type Stage } from '../model/stages.ts';
import type { Inspection, SetupProblem, Upgrade } from './finding.ts';

const releases = Object.keys(strimziReleases);
const kafkaVersions = [...new Set(Object.values(strimziReleases).flat())].sort(compareVersions);
const names = ['operator-version'];

export function checkOperatorVersion(files: SetupFiles, upgrade: Upgrade): Inspection {
  if (findManager(files) !== 'Strimzi') return { findings: [], notChecked: [] };
  const leaveUnchecked = (reason: string): Inspection => ({
    findings: [],
    notChecked: [{ subject: `whether your Strimzi operator supports Kafka ${upgrade.to}`, reason }],
  });
  const { operator } = findRealState(files);
  // A newer operator that has never succeeded leaves the version of its predecessor in the status.
  const reported = operator?.notReady === undefined ? operator?.version : undefined;
  const candidates =
    reported === undefined ? listCandidates(upgrade) : releases.filter((each) => each === reported);
  if (candidates.length === 0 || compareVersions(upgrade.to, kafkaVersions.at(-1)!) > 0)
    return leaveUnchecked(`kafka-chaos knows only Strimzi ${releases[0]} to ${releases.at(-1)}`);
  const stages = listStages(upgrade);
  const able = candidates.filter((release) => stages.every((stage) => canRun(release, stage)));
  if (able.length === candidates.length) return { findings: [], notChecked: [] };
  if (able.length > 0)
    return leaveUnchecked(`it must be Strimzi ${joinWithOr(able)}, but your files do not show its version`);
  const subject = reported
    ? `your Strimzi ${reported}`
    : `a Strimzi release that supports your Kafka ${getRelease(upgrade.from)}`;
  return { findings: planOperatorUpgrades(candidates.at(-1)!, subject, stages), notChecked: [] };
}

/** The releases that can be running the cluster today. `--from` need not have its exact patch. */
const listCandidates = ({ from, mode }: Upgrade): string[] =>
  releases.filter(
    (release) =>
      strimziReleases[release]!.some((each) => getRelease(each) === getRelease(from)) &&
      (!mode.startsWith('zk') || supportsZooKeeper(release)),
  );

const supportsKafka = (release: string, version: string): boolean =>
  strimziReleases[release]!.includes(version);

function canRun(release: string, { kind, to }: Stage): boolean {
  if (!supportsKafka(release, to)) return false;
  if (kind === 'migration') return supportsMigration(release);
  return kind === 'upgrade' || supportsZooKeeper(release);
}

/** Each stage begins with the operator that the stage before it has needed. */
function planOperatorUpgrades(
  first: string,
  subjectOfFirst: string,
  stages: readonly Stage[],
): SetupProblem[] {
  const findings: SetupProblem[] = [];
  let current = first;
  for (const stage of stages) {
    if (canRun(current, stage)) continue;
    const subject = current === first ? subjectOfFirst : `Strimzi ${current}`;
    const task =
      stage.kind === 'migration' ? `migrate to KRaft on Kafka ${stage.to}` : `run Kafka ${stage.to}`;
    const able = releases.slice(releases.indexOf(current)).filter((release) => canRun(release, stage));
    const direct = able.filter((release) => !needsApiConversion(current, release));
    const best = direct.length > 0 ? direct : able;
    const next = best.findLast((release) => supportsKafka(release, stage.from)) ?? best[0];
    if (next === undefined) return [...findings, describeUnsupported(stage)];
    const when = stage !== stages[0] && stage.kind === 'upgrade' ? 'after the migration, ' : '';
    const remedy = when + describeOperatorUpgrade(current, next, stage);
    findings.push({ names, severity: 'required', problem: `${subject} cannot ${task}`, remedy });
    current = next;
  }
  return findings;
}

function describeOperatorUpgrade(current: string, next: string, stage: Stage): string {
  const { kind, from, to } = stage;
  if (!needsApiConversion(current, next)) {
    const order = supportsKafka(next, from)
      ? ` before ${kind === 'migration' ? 'the migration' : `you upgrade to Kafka ${to}`}`
      : `; it does not support Kafka ${from}, so change spec.kafka.version to ${to} at the same time`;
    return `upgrade the operator to Strimzi ${next}${order}`;
  }
  const bridge = hasV1Api(current)
    ? current
    : releases.findLast((each) => !needsApiConversion(current, each))!;
  const via = supportsKafka(bridge, from)
    ? from
    : strimziReleases[bridge]!.findLast((each) => compareVersions(each, to) < 0)!;
  const first = bridge === current ? '' : `first upgrade to Strimzi ${bridge} with Kafka ${via}, then `;
  return `${first}convert your resources to the v1 API, and then ${describeOperatorUpgrade(next, next, { ...stage, from: via })}`;
}

/** Strimzi has skipped some patches of Kafka. */
function describeUnsupported({ to }: Stage): SetupProblem {
  const nearest = [
    kafkaVersions.findLast((each) => compareVersions(each, to) < 0),
    kafkaVersions.find((each) => compareVersions(each, to) > 0),
  ].filter((each) => each !== undefined);
  return {
    names,
    severity: 'required',
    problem: `neither your Strimzi release nor a newer one supports Kafka ${to}`,
    remedy: `choose a version that Strimzi supports, such as ${joinWithOr(nearest)}`,
  };
}

/** The serious defects of the version that a team runs now, and the questions that its files leave open. */

import type { Assessment } from '../../judge/formats/risks.ts';
import { findRealNodes } from '../../kafka/setup/real-nodes.ts';
import { compareVersions, explainUnsupported, kafkaReleases } from '../../model/cluster/mode.ts';
import { readCatalogue } from '../../model/defects/catalogue.ts';
import {
  compareDefects,
  type DefectSetup,
  findDefects,
  isCertain,
  isSerious,
} from '../../model/defects/match.ts';
import { listOpenTraits } from '../../model/defects/open-traits.ts';
import type { TeamTrait } from '../../model/defects/traits.ts';
import { migrateSetup, upgradeSetup } from '../../model/defects/upgrade-setup.ts';
import { type ClusterOptions, chooseModes, readTeamCluster } from '../team-cluster.ts';
import { type DefectSources, readDefectSetup } from './read-defect-setup.ts';

/** @returns undefined unless the team runs Apache Kafka, and has told its version and one mode */
export function readPresentSetup(
  sources: DefectSources & { options: ClusterOptions },
): DefectSetup | undefined {
  const cluster = readTeamCluster(sources.options, sources.files);
  const { kafkaVersion: version } = cluster;
  const [mode, otherMode] = chooseModes(cluster);
  if (version === undefined || mode === undefined || otherMode !== undefined) return undefined;
  if (findRealNodes(sources.files).otherService !== undefined) return undefined;
  return readDefectSetup(sources, { version, mode: mode === 'zk-to-kraft' ? 'zk' : mode });
}

export function summarizeDefects(setup: DefectSetup): NonNullable<Assessment['defects']> {
  const catalogue = readCatalogue();
  const { version } = setup;
  if (!catalogue.releases.includes(version)) return { version };
  const serious = findDefects(catalogue, setup).filter(({ defect }) => isSerious(defect));
  const ids = serious.filter(isCertain).map(({ defect }) => defect.id);
  return {
    version,
    serious: ids,
    possible: serious.length - ids.length,
    questions: listOpenTraits(serious, setup),
  };
}

/** The unknown traits on which a serious defect depends, in the present version or in a newer one. */
export function listQuestions(setup: DefectSetup): TeamTrait[] {
  const newer = kafkaReleases.filter((version) => compareVersions(version, setup.version) > 0);
  const matches = [setup.version, ...newer].flatMap((version) => {
    const before = explainUnsupported(setup.mode, version) === undefined ? setup : migrateSetup(setup);
    const { during, added, kept } = compareDefects(readCatalogue(), before, upgradeSetup(before, version));
    return [...during, ...added, ...kept];
  });
  return listOpenTraits(matches, setup);
}

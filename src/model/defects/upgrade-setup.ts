/** What a setup becomes through an upgrade or a migration, as the runbook makes them. */

import { compareVersions, getRelease } from '../cluster/mode.ts';
import type { DefectSetup } from './match.ts';

/** The traits that Kafka enables by itself with the features of a release. */
export const listFeatureTraits = (
  metadataVersion: string,
  hasTransactions: boolean | undefined,
): DefectSetup['traits'] => ({
  'eligible-leader-replicas': compareVersions(getRelease(metadataVersion), '4.1') >= 0,
  'transactions-v2': compareVersions(getRelease(metadataVersion), '4.0') >= 0 && hasTransactions,
});

/** An upgrade to another line ends with the default features of that line. It changes no client. */
export function upgradeSetup(setup: DefectSetup, version: string): DefectSetup {
  const { mirrorMakerVersion = setup.version, traits } = setup;
  const upgraded = { ...setup, version, mirrorMakerVersion };
  if (getRelease(version) === getRelease(setup.version)) return upgraded;
  const ofFeatures = listFeatureTraits(version, traits.transactions);
  return { ...upgraded, metadataVersion: undefined, traits: { ...traits, ...ofFeatures } };
}

/** The new controllers are separate, have a static quorum, and listen on their own addresses. */
export const migrateSetup = (setup: DefectSetup): DefectSetup => ({
  ...setup,
  mode: 'kraft',
  traits: {
    ...setup.traits,
    migrated: true,
    'early-kraft': false,
    'static-quorum': true,
    'dynamic-quorum': false,
    'unadvertised-controllers': false,
  },
});

/** All rules, by the name of their risk. The names are also keys under `accept` in the project file. */

import {
  mirrorLoop,
  mirrorRecordSize,
  mirrorReplicas,
  offsetsNotMirrored,
  topicsNotMirrored,
} from '../../../features/mirror/risks/rules.ts';
import { unsafeDefaults } from './defaults.ts';
import { lowMinIsr, uncleanElection, weakAcks } from './durability.ts';
import { weakQuorum } from './quorum.ts';
import { rackPlacement } from './racks.ts';
import { replicasOutOfSync, tooFewReplicas } from './replicas.ts';
import { ephemeralStorage } from './storage.ts';

/** The worst news comes first. */
export const rules = {
  'weak-acks': weakAcks,
  'unclean-election': uncleanElection,
  'low-min-isr': lowMinIsr,
  'ephemeral-storage': ephemeralStorage,
  'weak-quorum': weakQuorum,
  'too-few-replicas': tooFewReplicas,
  'rack-placement': rackPlacement,
  'replicas-out-of-sync': replicasOutOfSync,
  'unsafe-defaults': unsafeDefaults,
  'topics-not-mirrored': topicsNotMirrored,
  'mirror-loop': mirrorLoop,
  'mirror-replicas': mirrorReplicas,
  'mirror-record-size': mirrorRecordSize,
  'offsets-not-mirrored': offsetsNotMirrored,
};

export type RiskName = keyof typeof rules;
export const riskNames = Object.keys(rules) as RiskName[];

export const isRiskName = (text: string): text is RiskName => Object.hasOwn(rules, text);

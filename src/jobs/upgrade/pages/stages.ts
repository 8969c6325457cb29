/** The stages of an upgrade, for the terminal. */

import { listStages, type Stage } from '../model/stages.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';

/** @returns an empty text if there is only one stage */
export function formatStages(request: UpgradeRequest): string {
  const lines = listStages(request).map((stage, i) => `  ${i + 1}. ${describeStage(stage)}\n`);
  return lines.length < 2 ? '' : `One cluster goes through ${lines.length} stages:\n${lines.join('')}\n`;
}

const describeStage = ({ kind, from, to }: Stage): string =>
  kind === 'migration'
    ? `migrate from ZooKeeper to KRaft on Kafka ${from}`
    : `upgrade from Kafka ${from} to ${to} ${kind === 'upgrade' ? 'in KRaft' : 'with ZooKeeper'}`;

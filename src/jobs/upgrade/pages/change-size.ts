/** What a change board has to schedule and to provide. It follows from the steps of the runbook. */

import { type Block, tableSection } from '../../../base/document/blocks.ts';
import { joinWithAnd, pluralize } from '../../../base/text/words.ts';
import { listStages } from '../model/stages.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { findManager, outlineRunbook, type StepId } from '../runbook/outline.ts';

const restartingSteps: Readonly<Record<'broker' | 'controller', readonly StepId[]>> = {
  broker: [
    'preparation',
    'zookeeper-upgrade',
    'protocol',
    'migration-mode',
    'kraft-brokers',
    'broker-upgrade',
  ],
  controller: ['finalized', 'controller-upgrade'],
};

export function writeChangeSize(request: UpgradeRequest): Block {
  const { configuration, mode } = request;
  // An operator takes the same steps.
  const steps = outlineRunbook({
    ...request,
    configuration: configuration && { ...configuration, managedBy: undefined },
  });
  const stages = listStages(request).length;
  const points = steps.filter(({ id, isIrreversible }) => isIrreversible && id !== 'preparation').length;
  const later = `, and ${stages > 1 ? 'one for each point' : 'one for the point'} of no return, after the cluster has run well for some days`;
  const windows =
    points === 0 ? '1' : `${stages + points}: one for ${stages > 1 ? 'each stage' : 'the restarts'}${later}`;
  const restarts = Object.entries(restartingSteps).flatMap(([role, ids]) => {
    const { length } = steps.filter(({ id }) => ids.includes(id));
    return length === 0
      ? []
      : `${pluralize(length, 'restart')} of each ${mode === 'kraft-combined' ? 'node' : role}`;
  });
  const machines =
    mode === 'zk-to-kraft'
      ? 'the KRaft controllers, usually 3; ZooKeeper is shut down after the migration'
      : 'none';
  const manager = findManager(request);
  const rows = [
    ['Change windows', windows],
    [
      'Restarts',
      `${joinWithAnd(restarts)}, one node at a time${manager ? `; ${manager} may need more` : ''}`,
    ],
    ['New machines', machines],
  ];
  return tableSection({ title: 'What to plan for', heads: ['', ''], rows });
}

import type { Check } from '../../extensions/check.ts';
import type { Decision, Run } from '../../formats/run-json.ts';
import { stableMembership } from './whole-cluster/membership.ts';
import { noNewErrors } from './whole-cluster/new-errors.ts';
import { pastIsKept, workContinues } from './whole-cluster/past.ts';
import { noCrash } from './whole-cluster/processes.ts';
import { consistentRecords } from './whole-cluster/records.ts';
import { replicasOnDisks, replicasRecover } from './whole-cluster/replicas.ts';
import { promptRestarts } from './whole-cluster/restarts.ts';

/**
 * The checks of every run: experiments, upgrades and watches. To add one, write its file and list it here.
 */
export const commonChecks: readonly Check[] = [
  consistentRecords,
  noCrash,
  replicasRecover,
  replicasOnDisks,
  pastIsKept,
  workContinues,
  stableMembership,
  promptRestarts,
  noNewErrors,
];

export const listBrokenCommonChecks = ({
  decision,
}: Pick<Run, 'decision'>): (Decision['checklist'][number] & { id: string })[] =>
  commonChecks.flatMap(({ id }) => {
    const result = decision?.checklist.find((each) => each.id === id);
    return result?.passed === false ? { ...result, id } : [];
  });

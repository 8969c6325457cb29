import { z } from 'zod';
import { count } from '../../../model/history/measures/schema.ts';
import type { CauseEvidence } from '../causes/evidence.ts';
import { commitsFollowWork } from './commits-follow-work.ts';
import { correctOutput } from './correct-output.ts';
import { groupSettles } from './group-settles.ts';
import type { RecordCounts, ServiceGuarantee } from './guarantee.ts';
import { inOrder } from './in-order.ts';
import { noDuplicates } from './no-duplicates.ts';
import { noLoss } from './no-loss.ts';
import { noStuckPartition } from './no-stuck-partition.ts';
import { restartResumes } from './restart-resumes.ts';

/** The most serious first. */
const declared = [
  noLoss,
  noStuckPartition,
  restartResumes,
  commitsFollowWork,
  groupSettles,
  noDuplicates,
  correctOutput,
  inOrder,
] as const;

type Declared = (typeof declared)[number];
export type GuaranteeId = Declared['id'];
type OwnField = Extract<Declared, { ownNumber: object }>['field'];

export const serviceGuarantees: readonly (ServiceGuarantee & { id: GuaranteeId })[] = declared;

export const getGuarantee = (id: GuaranteeId): ServiceGuarantee =>
  serviceGuarantees.find((each) => each.id === id)!;

/** The numbers that guarantees add to run.json. */
export const ownNumbers = serviceGuarantees.flatMap(({ id, field, ownNumber }) =>
  ownNumber ? { id, field: field as OwnField, ...ownNumber } : [],
);

export const ownNumberSchemas = Object.fromEntries(
  ownNumbers.map(({ field, description }) => [
    field,
    count(`${description}; missing if not checked`).optional(),
  ]),
) as Record<OwnField, z.ZodOptional<z.ZodInt>>;

export const judgedGuarantee = z.object({
  id: z.enum(declared.map(({ id }) => id)).describe('docs/guides/services.md explains each guarantee'),
  state: z.enum(['held', 'broken', 'not-checked']).describe('Its verdict'),
  finding: z.string().describe('What was seen, or why it was not checked'),
  violations: count('What it adds to the violations of the service; missing unless it is broken').optional(),
  warning: z.string().optional().describe('An oddity that does no harm'),
  source: z.string().optional().describe('The partition that shows the violation or the oddity best'),
});
export type JudgedGuarantee = z.output<typeof judgedGuarantee>;

export const judgeGuarantees = (records: RecordCounts, evidence?: CauseEvidence): JudgedGuarantee[] =>
  serviceGuarantees.flatMap(({ id, judge }) => {
    const verdict = judge(records, evidence);
    return verdict ? { id, ...verdict } : [];
  });

/** A guarantee that was not checked has no number, rather than 0. */
export const countOwnViolations = (judged: readonly JudgedGuarantee[]): Partial<Record<OwnField, number>> =>
  Object.fromEntries(
    ownNumbers.flatMap(({ id, field }) => {
      const { state = 'not-checked', violations = 0 } = judged.find((each) => each.id === id) ?? {};
      return state === 'not-checked' ? [] : [[field, violations]];
    }),
  );

/** The results of earlier versions have only the numbers. */
export const listGuarantees = (
  service: RecordCounts & { guarantees?: JudgedGuarantee[] | undefined },
  state: JudgedGuarantee['state'],
): JudgedGuarantee[] =>
  (service.guarantees ?? judgeGuarantees(service)).filter((each) => each.state === state);

/** The findings of the broken guarantees that the counts of records do not show. */
export const listOtherFindings = (service: Parameters<typeof listGuarantees>[0]): string[] =>
  listGuarantees(service, 'broken').flatMap(({ id, finding }) => (getGuarantee(id).ownNumber ? finding : []));

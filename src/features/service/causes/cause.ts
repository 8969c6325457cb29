import { z } from 'zod';
import type { CauseRule } from '../../../judge/extensions/cause.ts';
import type { CodeRemedy } from '../../../model/cluster/libraries/index.ts';
import { oddRecordKinds } from '../odd-records.ts';
import type { CauseEvidence } from './evidence.ts';

export const visibleRemedies = ['use-transactions', 'close-on-shutdown', 'no-auto-commit'] as const;
export type VisibleRemedy = (typeof visibleRemedies)[number];

/** What the search for a cause has found. run.json stores it, and the wording reads nothing else. */
export const finding = z.object({
  source: z.string().optional().describe('The input partition or topic that shows it most clearly'),
  inputs: z.int().optional().describe('How many inputs it explains'),
  offset: z.int().optional().describe('The offset of the record, or the one at which the consumer resumed'),
  oddity: z
    .enum(oddRecordKinds)
    .optional()
    .describe('What was odd about that record; missing if it was invalid'),
  exits: z.int().optional().describe('How often the service exited by itself'),
  committedOffset: z.int().optional().describe('The committed offset of that partition at that time'),
  outputOffset: z.int().optional().describe('The offset after the last input that had been output by then'),
  instance: z.int().optional().describe('The instance that was shut down, killed or frozen'),
  waitedMs: z
    .number()
    .optional()
    .describe(
      'How long the service waited, its member stayed in the group, or its transaction stayed open, in ms',
    ),
  broker: z.string().optional().describe('The broker that did not respond, or to which writes failed'),
  api: z.string().optional().describe('The request that had no response or failed, such as "Produce"'),
  error: z.string().optional().describe('The error with which the broker answered'),
  dependencies: z.string().optional().describe('The services that were away, if not the store'),
  attempts: z.int().optional().describe('How often the service tried that broker in vain, or left its group'),
  hasGivenUp: z
    .boolean()
    .optional()
    .describe('Whether the service ended the wait, by closing the connection'),
  hasOpenWrite: z.boolean().optional().describe('Whether a write of that time was never acknowledged'),
  isReread: z.boolean().optional().describe('Whether the service fetched the affected record a second time'),
  sessionMs: z
    .int()
    .optional()
    .describe('The session timeout with which the consumer joined its group, in ms'),
  isOfCommand: z.boolean().optional().describe('Whether the input command sent the inputs'),
  rate: z.number().optional().describe('How many inputs the service got per second'),
  capacity: z.number().optional().describe('How many inputs it handled per second, in its fastest 10 s'),
  acks: z.int().optional().describe('The acks with which the service wrote'),
  done: z.array(z.enum(visibleRemedies)).optional().describe('The remedies that the service already follows'),
});
export type Finding = z.output<typeof finding>;

/** A finding of a search that several causes share. */
export type FindingOf<Kind extends string> = Finding & { kind: Kind };

export interface Wording {
  /** A short imperative. */
  action: string;
  evidence: string;
  /** What must become true. It holds for every library, and also if a framework owns the poll loop. */
  advice: string;
  /** The tables in model/cluster/libraries say how the service's own library spells them. */
  remedies?: CodeRemedy[];
  /** What to do if the advice does not apply. It follows the remedies. */
  otherwise?: string;
}

/** The context of its words completes "try a newer version of …". */
export interface CauseDeclaration<Kind extends string = string, Claim extends string = string>
  extends CauseRule<CauseEvidence, Finding, string, Wording> {
  /**
   * `damage`: lost, repeated or reordered records. `endless-wait`: a wait that no timeout would have ended.
   * `timeout`: a wait that another value of a timeout shortens. `wait`: any other wait. `rewind`: finished
   * work that was repeated. `rebalances`: a group that never settles.
   */
  explains: 'damage' | 'rewind' | 'rebalances' | 'endless-wait' | 'timeout' | 'wait';
  yieldsTo?: readonly Kind[];
  /** What its words say about the timeline. The cause is left out unless all of that is true. */
  claims?: readonly Claim[];
  /** Once it is found, the causes after it in the list get no lost inputs, or are not searched at all. */
  accountsFor?: 'all-losses' | 'everything';
  /** Its advice achieves only at-least-once processing, because the next crash still duplicates records. */
  isAboutCommits?: true;
  /** It names only the part of a service that is stuck. A repeated error is closer to the reason. */
  isSymptom?: true;
}

/** The keys are the ids that run.json stores as `kind`. The most harmful cause comes first. */
export type CauseDeclarations = Record<string, CauseDeclaration>;

/** The answer also names the first affected input, so the findings about its partition come first. */
export const sortByFirstInput = <Found extends Finding>(
  found: readonly Found[],
  first: { source: string } | undefined,
): Found[] =>
  found.toSorted((a, b) => Number(b.source === first?.source) - Number(a.source === first?.source));

/** Takes the first finding of one cause from a search that several causes share. */
export const select =
  <Kind extends string>(
    kind: NoInfer<Kind>,
    search: (evidence: CauseEvidence) => FindingOf<Kind>[] | undefined,
  ): CauseDeclaration['find'] =>
  (evidence) =>
    search(evidence)?.find((each) => each.kind === kind);

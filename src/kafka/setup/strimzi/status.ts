/** What the status of Strimzi's Kafka resource says about the next upgrade. */
import { z } from 'zod';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { shortenText } from '../../../base/text/words.ts';
import { optionalMap } from '../yaml-fields.ts';

const text = z.string().optional();

const conditionSchema = z.object({ type: text, status: text, reason: text, message: text });
type Condition = z.output<typeof conditionSchema>;

export const statusSchema = z.object({
  kafkaVersion: text,
  kafkaMetadataVersion: text,
  kafkaMetadataState: text,
  observedGeneration: text,
  operatorLastSuccessfulVersion: text,
  conditions: optionalMap(z.array(conditionSchema)),
});

export const operatorStatusSchema = z.object({
  /** The Strimzi release that has last reconciled the resource. It is reported from 0.37 on. */
  version: text,
  /** `ZooKeeper`, `KRaft`, or a phase of the migration. */
  metadataState: text,
  /** The operator's message, like `metadataFailure`. */
  notReady: text,
  metadataFailure: text,
  isPaused: z.boolean(),
  /** Whether the status describes an earlier `spec`. */
  isOutdated: z.boolean(),
});
export type OperatorStatus = z.output<typeof operatorStatusSchema>;

/** A message can contain a whole response of the Kubernetes API. */
const maxMessageLength = 300;

/** @returns undefined for a manifest that no operator has reconciled */
export function readOperatorStatus(
  status: z.output<typeof statusSchema> = {},
  generation?: string,
): OperatorStatus | undefined {
  const { conditions = [], kafkaMetadataState, observedGeneration, operatorLastSuccessfulVersion } = status;
  // Red Hat's builds add a suffix.
  const version = operatorLastSuccessfulVersion?.match(/^\d+\.\d+\.\d+/)?.[0];
  if (conditions.length === 0 && !kafkaMetadataState && !version) return undefined;
  const find = (name: string, wanted = 'true'): Condition | undefined =>
    conditions.find(
      (each) => [each.type, each.reason].includes(name) && each.status?.toLowerCase() === wanted,
    );
  return {
    ...(version && { version }),
    metadataState: kafkaMetadataState,
    notReady: readMessage(find('NotReady') ?? find('Ready', 'false')),
    metadataFailure: readMessage(find('MetadataUpdateFailed')),
    isPaused: find('ReconciliationPaused') !== undefined,
    isOutdated: Number(observedGeneration) < Number(generation),
  };
}

function readMessage(condition: Condition | undefined): string | undefined {
  if (condition === undefined) return undefined;
  const message = condition.message || condition.reason || 'NotReady';
  return shortenText(maskText(message).replaceAll(/\s+/g, ' '), maxMessageLength);
}

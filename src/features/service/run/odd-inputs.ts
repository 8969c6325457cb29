/** Inputs that faults write to the topic that a service reads. An HTTP API in front of it would stop them. */

import { namePartition } from '../../../kafka/requests/partitions.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { OddInput, Oddity } from '../../../model/cluster/service-control.ts';
import type { Emit } from '../../../model/history/clock.ts';
import { openTopicSender } from './input-sender.ts';
import type { ServiceParts } from './parts.ts';
import { readInputs } from './relay.ts';
import type { ServiceTopic } from './topics.ts';

/** @returns undefined if the topic is unknown, or if Kafka has not acknowledged the record */
export async function sendOddInput(
  oddity: Oddity,
  topic: ServiceTopic | undefined,
  { access, emit, format, inputs, progress }: ServiceParts & { access: Access; emit: Emit },
): Promise<OddInput | undefined> {
  if (topic === undefined) return undefined;
  const judged = new Set(progress.listAcknowledged());
  const model = (await readInputs(topic, format)).findLast(({ number }) => judged.has(number));
  if (model === undefined) return undefined;
  const { partition } = model;
  const number = oddity === 'invalid' ? inputs.takeNumber() : model.number;
  const record = oddity === 'invalid' ? format.createInvalid(number, model.record) : model.record;
  const sender = await openTopicSender(access, [topic]);
  const sending = sender.send({ ...record, topic: topic.name, partition }, number);
  const { offset } = await sending.finally(sender.close);
  if (offset === undefined) return undefined;
  const source = namePartition(topic.name, partition);
  emit({ kind: 'odd-input', oddity, number, source, offset });
  return { id: format.fill('{id}', number), source, offset };
}

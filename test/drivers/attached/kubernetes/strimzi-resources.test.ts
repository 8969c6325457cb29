import { expect, test } from 'vitest';
import { type Kubectl, KubectlError } from '../../../../src/drivers/attached/kubernetes/kubectl.ts';
import { findKafka } from '../../../../src/drivers/attached/kubernetes/strimzi/resources.ts';

/** @param answer the names of the Kafka resources, or the error line of kubectl */
function find(answer: string[] | string, name: string | undefined) {
  const run = async () => {
    if (typeof answer === 'string') throw new KubectlError(answer);
    return JSON.stringify({ items: answer.map((name) => ({ metadata: { name } })) });
  };
  return findKafka({ namespace: 'kafka', run } as unknown as Kubectl, name);
}

const forbidden = 'Error from server (Forbidden): kafkas.kafka.strimzi.io is forbidden';

test.each<[string, string[] | string, string?]>([
  ['Strimzi is not installed in this Kubernetes', `error: the server doesn't have a resource type "kafkas"`],
  ['has no Kafka resource of Strimzi', []],
  ['has several Kafka resources (billing, shop)', ['billing', 'shop']],
  ['has no Kafka named shops', 'Error from server (NotFound): "shops" not found', 'shops'],
  ['the permission to list kafkas.kafka.strimzi.io in the namespace kafka is missing', forbidden],
  ['the permission to get kafkas.kafka.strimzi.io/shop', forbidden, 'shop'],
])('no Kafka is chosen: %s', async (message, answer, name = undefined) => {
  await expect(find(answer, name)).rejects.toThrow(message);
});

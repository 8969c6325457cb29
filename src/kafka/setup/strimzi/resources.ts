/**
 * Finds Strimzi's resources in manifests, and in the output of `kubectl get`, `helm template` and
 * `kustomize build`.
 */

import { z } from 'zod';
import { isMap, lineError, templateAdvice, type YamlDocument } from '../../../base/text/parse-yaml.ts';
import { optionalMap, type Resource } from '../yaml-fields.ts';

export const clusterLabel = 'strimzi.io/cluster';

const names = optionalMap(z.record(z.string(), z.unknown()));
export const metadataSchema = z.object({ name: z.string(), labels: names, annotations: names });

/** Kafka separates the items of a list with commas. */
export const configValue = z
  .preprocess(
    (value) =>
      Array.isArray(value) && value.every((item) => typeof item === 'string') ? value.join() : value,
    z.string('must be a single value; write each setting on one line, such as retention.ms: 1000'),
  )
  .refine((value) => !value.includes('{{'), templateAdvice);
/** Kubernetes removes a key without a value. */
export const configSchema = optionalMap(
  z
    .record(z.string(), configValue, 'must be a map of keys and values')
    .transform((config) => Object.fromEntries(Object.entries(config).filter(([, value]) => value !== ''))),
);

/** For a field with the wrong indentation, whose settings would be lost silently. */
export const misplaced = (parent: string) =>
  z.never(`belongs under ${parent}; correct its indentation`).optional();

const kinds = /^Kafka(Topic|NodePool|User|Bridge|Rebalance|Connect\w*|MirrorMaker2?)?$/;

/** @throws UsageError for a resource of another operator with the same kind, because its fields differ */
export function findResources(
  documents: readonly Pick<YamlDocument, 'data' | 'findLine'>[],
  kind: string,
): Resource[] {
  return documents.flatMap(({ data, findLine }): Resource[] => {
    // `kubectl get` prints a List, and `jq .items` leaves only its items.
    const [items, ...path] = isMap(data) ? [data.items, 'items'] : [data];
    if (Array.isArray(items)) {
      const listed = items.map((item, index) => ({
        data: item,
        findLine: (inner: readonly PropertyKey[]) => findLine([...path, index, ...inner]),
      }));
      return findResources(listed, kind);
    }
    if (!isMap(data)) return [];
    const isOfStrimzi = String(data.apiVersion).startsWith('kafka.strimzi.io/');
    // Skipping a misspelled resource would leave its topic out of the verdict.
    if (isOfStrimzi && !kinds.test(String(data.kind)))
      throw lineError(findLine(['kind']), 'kind: must be a kind of Strimzi, such as Kafka or KafkaTopic');
    if (data.kind !== kind) return [];
    if (isOfStrimzi) return [{ data, findLine }];
    throw lineError(
      findLine(['apiVersion']),
      `apiVersion: must begin with kafka.strimzi.io/; kafka-chaos reads only the ${kind} resources of Strimzi`,
    );
  });
}

/**
 * What Strimzi's operator still has to do. The condition Ready does not tell: the operator writes the status
 * only at the end of a reconciliation, so a Kafka stays Ready during a whole rolling update.
 */
import { isPodReady, type Metadata, type Pod } from '../pod.ts';
import type { Kafka, Parts } from './resources.ts';

export interface OperatorState extends Parts {
  kafka: Kafka;
}

export const rollAnnotation = 'strimzi.io/manual-rolling-update';
/** After a change of these, the next periodic reconciliation updates the metadata version or the CA. */
const stagedAnnotations = ['strimzi.io/kafka-version', 'strimzi.io/cluster-ca-key-generation'];
/** A pod is outdated if one of these differs from its definition in the StrimziPodSet. */
const revisionAnnotations = ['strimzi.io/revision', 'strimzi.io/resource-revision', ...stagedAnnotations];

type Resource = { metadata: Metadata };

const isSet = ({ metadata }: Resource, annotation: string): boolean =>
  metadata.annotations?.[annotation]?.toLowerCase() === 'true';

const isDifferent = (wanted: Resource, pod: Pod | undefined, annotations: readonly string[]): boolean =>
  pod !== undefined &&
  annotations.some((name) => wanted.metadata.annotations?.[name] !== pod.metadata.annotations?.[name]);

const findPod = ({ pods }: Parts, { metadata }: Resource): Pod | undefined =>
  pods.find((pod) => pod.metadata.name === metadata.name);

const listWantedPods = ({ podSets }: Parts): Resource[] => podSets.flatMap(({ spec }) => spec.pods);

const hasCondition = ({ status }: Kafka, type: string): boolean =>
  (status?.conditions ?? []).some((each) => each.type === type && each.status === 'True');

export const isPaused = (kafka: Kafka): boolean =>
  isSet(kafka, 'strimzi.io/pause-reconciliation') && hasCondition(kafka, 'ReconciliationPaused');

/** A failed update of the metadata version is only a warning, and the Kafka is Ready. */
export function findFailure({ status }: Kafka): string | undefined {
  const failure = status?.conditions?.find(
    ({ type, reason }) => type === 'NotReady' || reason === 'MetadataUpdateFailed',
  );
  return failure && (failure.message ?? failure.reason ?? failure.type);
}

/** The work that the operator was asked to do, as phrases. */
export function listRequests(state: OperatorState): string[] {
  const { kafka, pools, podSets, pods } = state;
  return [
    ...listWantedPods(state)
      .filter((wanted) => isDifferent(wanted, findPod(state, wanted), revisionAnnotations))
      .map(({ metadata }) => `pod ${metadata.name} has an old revision`),
    ...[...podSets, ...pods]
      .filter((each) => isSet(each, rollAnnotation))
      .map(({ metadata }) => `${metadata.name} is annotated for a rolling update`),
    ...[kafka, ...pools]
      .filter(({ metadata, status }) => metadata.generation !== status?.observedGeneration)
      .map(({ metadata }) => `the change to ${metadata.name} is not reconciled`),
    ...(kafka.status?.autoRebalance?.state?.startsWith('RebalanceOnScale')
      ? [`Cruise Control is moving replicas (${kafka.status.autoRebalance.state})`]
      : []),
  ];
}

/** What is not ready, as phrases. It can have other causes than the operator. */
export function listUnready(state: OperatorState): string[] {
  const { kafka, pools, pods } = state;
  const { name } = kafka.metadata;
  const expected = new Set([
    ...listWantedPods(state).map(({ metadata }) => metadata.name),
    // A new node is in the status of its pool before it is in a StrimziPodSet.
    ...pools.flatMap(
      ({ metadata, status }) => status?.nodeIds?.map((id) => `${name}-${metadata.name}-${id}`) ?? [],
    ),
    // The Entity Operator and Cruise Control are rolled last. Their evicted pods stay in the list.
    ...pods
      .filter(({ status }) => status.phase !== 'Failed' && status.phase !== 'Succeeded')
      .map(({ metadata }) => metadata.name),
  ]);
  const ready = new Set(pods.filter(isPodReady).map(({ metadata }) => metadata.name));
  const failure = findFailure(kafka);
  return [
    ...(isPaused(kafka) ? [`the reconciliation of ${name} is paused`] : []),
    ...(failure === undefined ? [] : [`the last reconciliation failed (${failure})`]),
    ...[...expected.difference(ready)].map((pod) => `pod ${pod} is not ready`),
    ...(hasCondition(kafka, 'Ready') ? [] : [`the Kafka ${name} is not Ready`]),
  ];
}

/** The names of the pods whose StrimziPodSet is annotated for a rolling update. */
export const listPodsToRoll = ({ podSets }: Parts): string[] =>
  podSets
    .filter((each) => isSet(each, rollAnnotation))
    .flatMap(({ spec }) => spec.pods.map(({ metadata }) => metadata.name));

/** It changes with each edit, also if the operator reconciles the edit between two polls. */
export const formatGenerations = ({ kafka, pools, podSets }: OperatorState): string =>
  [kafka, ...pools, ...podSets].map(({ metadata }) => `${metadata.name}=${metadata.generation}`).join();

/** Whether more work may follow, although no resource shows any. */
export function canContinueLater(first: OperatorState, now: OperatorState): boolean {
  const wanted = listWantedPods(now);
  if (wanted.some((each) => isDifferent(each, findPod(first, each), stagedAnnotations))) return true;
  // A node pool gets its status early in a reconciliation, before any pod is touched.
  return (
    first.kafka.status?.observedGeneration === now.kafka.status?.observedGeneration &&
    wanted.every((each) => findPod(first, each)?.metadata.uid === findPod(now, each)?.metadata.uid)
  );
}

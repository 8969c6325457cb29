import type { Namespace } from './namespace.ts';

/** What a fault leaves behind in a pod: a new UID, a restart, or a helper container. */
export async function readTraces(namespace: Namespace, pod: string) {
  const { metadata, spec, status } = await namespace.get('pod', pod);
  return {
    uid: metadata.uid as string,
    restarts: status.containerStatuses[0].restartCount as number,
    helpers: (spec.ephemeralContainers?.length ?? 0) as number,
  };
}

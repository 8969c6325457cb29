/** Reads which Kafka node runs in a container, from the files that its process has open. */
import type { PodContainer } from '../cluster-file.ts';
import type { Kubectl, KubectlError } from './kubectl.ts';
import { runScript } from './scripts.ts';

export interface Inspection {
  clusterId: string | undefined;
  nodeId: number;
  /** The topics that have replicas there, as UUIDs in hexadecimal digits. */
  topicIds: string[];
  directories: string[];
  /** Process 1 ignores SIGKILL and SIGSTOP from inside its container. */
  isFirstProcess: boolean;
  hasPrlimit: boolean;
}

/**
 * @param onFailure gets the reason why there is no result, with what to do
 * @returns undefined if Kafka is not running there
 * @throws KubectlError if the user may not run commands in the pod
 */
export async function inspectPod(
  kubectl: Kubectl,
  place: PodContainer,
  onFailure?: (reason: string) => void,
): Promise<Inspection | undefined> {
  return await runScript(kubectl, place, 'inspect').then(parseInspection, (error: KubectlError) => {
    if (error.reason === 'Forbidden' || error.detail.includes('is forbidden')) throw error;
    const reason = /\bbash\b.*(not found|no such file)/i.test(error.detail)
      ? 'its image has no bash; add bash to the image, or use "watch", which runs nothing in the pods'
      : `${error.message}; check the pod, --namespace and --context`;
    onFailure?.(`cannot inspect the container ${place.container} of pod ${place.name}: ${reason}`);
    return undefined;
  });
}

function parseInspection(text: string): Inspection {
  const read = (name: string) =>
    text
      .split('\n')
      .flatMap((line) => (line.startsWith(`${name}=`) ? line.slice(name.length + 1).trim() : []));
  return {
    clusterId: read('cluster.id')[0],
    nodeId: Number(read('node.id')[0] ?? read('broker.id')[0]),
    topicIds: read('topic').map((id) => Buffer.from(id, 'base64url').toString('hex')),
    directories: read('directory'),
    isFirstProcess: read('pid')[0] === '1',
    hasPrlimit: read('prlimit').length > 0,
  };
}

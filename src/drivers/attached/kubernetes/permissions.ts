/** Asks Kubernetes what the user may do, without doing it. */
import type { KubernetesSection, PodContainer } from '../cluster-file.ts';
import { addHelper, type HelperKind } from './helper-containers.ts';
import type { Kubectl, KubectlError } from './kubectl.ts';

/** Why something is not permitted; undefined if it is. */
export type Refusals = Record<HelperKind | 'logs' | 'delete' | 'evict' | 'drain', string | undefined>;

/** @param place a Role can be limited to the names of the pods, so each question names one */
export async function askPermissions(
  kubectl: Kubectl,
  { helperImage, allowDrain }: KubernetesSection,
  place: PodContainer,
): Promise<Refusals> {
  const ask = async (verb: string, resource: string, { isGlobal = false } = {}) => {
    const [type, subresource] = resource.split('/');
    const options = [
      ...(isGlobal ? [type!, '--all-namespaces'] : [`${type}/${place.name}`]),
      ...(subresource === undefined ? [] : [`--subresource=${subresource}`]),
    ];
    const scope = isGlobal ? 'the whole cluster' : `the namespace ${kubectl.namespace}`;
    return await kubectl.run(['auth', 'can-i', verb, ...options]).then(
      () => undefined,
      () => `the permission to ${verb} ${resource} in ${scope} is missing`,
    );
  };
  const tryHelper = async (kind: HelperKind) => {
    if (helperImage === undefined)
      return 'cluster.yaml has no helper image; run "attach" with --helper-image';
    return await addHelper(kubectl, place, kind, helperImage, { isDryRun: true }).then(
      () => undefined,
      async ({ detail }: KubectlError) =>
        (await ask('update', 'pods/ephemeralcontainers')) ??
        `Kubernetes refuses the helper container: ${detail}`,
    );
  };
  const askDrain = async () => {
    if (!allowDrain)
      return 'a drain also evicts the pods of other applications; to allow that, run "attach" with --allow-drain';
    const questions = [
      ['patch', 'nodes'],
      ['list', 'pods'],
      ['get', 'daemonsets'],
      ['create', 'pods/eviction'],
    ] as const;
    const answers = await Promise.all(
      questions.map(([verb, resource]) => ask(verb, resource, { isGlobal: true })),
    );
    return answers.find(Boolean);
  };
  const [network, process, logs, deletion, evict, drain] = await Promise.all([
    tryHelper('network'),
    tryHelper('process'),
    ask('get', 'pods/log'),
    ask('delete', 'pods'),
    ask('create', 'pods/eviction'),
    askDrain(),
  ]);
  return { network, process, logs, delete: deletion, evict, drain };
}

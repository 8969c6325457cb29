/** Talks to one namespace of one Kubernetes through kubectl, so that every login of a kubeconfig works. */
import { EnvironmentError, UsageError } from '../../../base/errors.ts';
import { launch } from '../../../base/launch.ts';
import { connectProcess, type RemoteProgram } from '../../../base/remote-program.ts';
import { findProgram } from '../../../base/run-command.ts';
import type { KubernetesSection } from '../cluster-file.ts';

export interface Kubectl {
  /** Undefined inside a pod, where kubectl uses the service account. */
  context: string | undefined;
  namespace: string;
  /**
   * @param input is sent as JSON to standard input
   * @returns the standard output
   * @throws KubectlError
   */
  run(args: readonly string[], input?: unknown): Promise<string>;
  /** Starts a command that runs until it is ended. It does not outlive this process. */
  start(args: readonly string[]): RemoteProgram;
  /**
   * Starts a program in a container. It gets an empty line as a heartbeat, and should exit after `silenceMs`
   * without one.
   */
  execute(pod: string, container: string, command: readonly string[]): RemoteProgram;
}

/** A program in a pod does not notice that its connection is dead, for example after a laptop was closed. */
export const silenceMs = 20_000;
const heartbeatMs = 2_000;
/** Long enough for a login plugin that has to refresh a token. */
const answersWithinMs = 60_000;
/** How long a program may take to undo its damage after its input was closed. */
const endsWithinMs = silenceMs + 5_000;

export class KubectlError extends EnvironmentError {
  /** Kubernetes' reason, such as `Forbidden` or `NotFound`. Undefined if the API server has not responded. */
  reason: string | undefined;
  /** The message without its prefixes. */
  detail: string;
  constructor(line: string) {
    const [, reason, detail = line] = /^Error from server \((\w+)\): (.*)$/.exec(line) ?? [];
    super(`kubectl: ${detail.replace(/^error: /, '')}`);
    this.reason = reason;
    this.detail = detail;
  }
}

/**
 * Connects to the Kubernetes that a cluster file describes.
 * @throws UsageError if the context leads to another Kubernetes, or the namespace was created again
 */
export async function connectKubernetes(section: KubernetesSection): Promise<Kubectl> {
  const { kubectl, namespaceUid } = await findNamespace(section.namespace, section.context);
  if (namespaceUid === section.namespaceUid) return kubectl;
  throw new UsageError(
    `${nameContext(kubectl)} does not lead to the Kubernetes that the cluster file describes: the namespace ${section.namespace} has another UID there; correct your kubeconfig, or run "attach" again`,
  );
}

/**
 * @param context the default is the current context. It is read once, so that a later change has no effect.
 * @throws EnvironmentError if kubectl is missing, or cannot read the namespace
 */
export async function findNamespace(
  namespace: string,
  context?: string,
): Promise<{ kubectl: Kubectl; namespaceUid: string }> {
  if (findProgram('kubectl') === undefined)
    throw new EnvironmentError('kubectl is not installed; kafka-chaos needs it to reach pods');
  const current = () =>
    createKubectl(namespace, undefined)
      .run(['config', 'current-context'])
      .then(
        (name) => name.trim(),
        () => undefined,
      );
  const kubectl = createKubectl(namespace, context ?? (await current()));
  const namespaceUid = await kubectl
    .run(['get', '--raw', `/api/v1/namespaces/${encodeURIComponent(namespace)}`])
    .then((text) => JSON.parse(text).metadata.uid as string)
    .catch((cause: Error) => {
      const message = `cannot read the namespace ${namespace} with ${nameContext(kubectl)}: ${cause.message}`;
      throw new EnvironmentError(message, { cause });
    });
  return { kubectl, namespaceUid };
}

export const nameContext = ({ context }: Pick<Kubectl, 'context'>): string =>
  context === undefined ? 'the default login of kubectl' : `the context ${context}`;

function createKubectl(namespace: string, context: string | undefined): Kubectl {
  const kubectl = [
    'kubectl',
    `--namespace=${namespace}`,
    ...(context === undefined ? [] : [`--context=${context}`]),
  ];
  // Each kubectl gets a process group: after Ctrl-C, the faults are still undone through it.
  return {
    context,
    namespace,
    async run(args, input) {
      // kubectl's own --request-timeout would switch off the service account of a pod.
      const launched = launch([...kubectl, ...args], { group: 'independent' });
      const program = connectProcess(launched, answersWithinMs);
      const lines: string[] = [];
      program.onLine((line) => lines.push(line));
      if (input !== undefined) program.send(JSON.stringify(input));
      await program.end();
      const { status, signal } = await launched.closed;
      if (status === 0) return lines.join('\n');
      const silence = `no response within ${answersWithinMs / 1_000} s`;
      throw new KubectlError(signal === null ? (await program.ended) || lines.join(' ') : silence);
    },
    start: (args) => connectProcess(launch([...kubectl, ...args], { group: 'dependent' }), 0),
    execute(pod, container, command) {
      const args = ['exec', '--stdin', `--container=${container}`, pod, '--', ...command];
      const program = connectProcess(launch([...kubectl, ...args], { group: 'independent' }), endsWithinMs);
      const heartbeat = setInterval(() => program.send(''), heartbeatMs).unref();
      void program.ended.then(() => clearInterval(heartbeat));
      return program;
    },
  };
}

/**
 * Runs load generators in the pods of a Job. A generator exits when its input is closed or silent, and
 * Kubernetes then deletes the Job.
 */
import { StartError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { LoadPods } from '../../../model/cluster/abilities/pods.ts';
import type { Kubectl } from './kubectl.ts';
import type { Pod } from './pod.ts';

/** Where compose/kubernetes/Dockerfile puts it. */
const generator = '/opt/kafka-chaos/dist/src/features/load/run/program.js';
const container = 'load';
const startsWithinMs = 300_000;
/** Removes a Job whose pods never started, if kafka-chaos was killed meanwhile. */
const longestJobSeconds = 24 * 3_600;

export function controlLoadPods(kubectl: Kubectl): LoadPods {
  return {
    async start(image, count, signal) {
      await using cleanUp = new AsyncDisposableStack();
      const job = await kubectl
        .run(['create', '--filename=-', '--output=name'], defineJob(image, count))
        .catch((cause: Error) => {
          throw new StartError(`the pods of the load cannot be created: ${cause.message}`, { cause });
        });
      cleanUp.defer(
        async () => void (await kubectl.run(['delete', job, '--ignore-not-found', '--cascade=foreground'])),
      );
      const pods = await waitUntil(() => findRunning(kubectl, job, count), {
        atMostMs: startsWithinMs,
        pollMs: 1_000,
        signal,
      });
      if (pods === false)
        throw new StartError(
          `the pods of the load did not start within ${startsWithinMs / 1_000} s; see "kubectl get events"`,
        );
      const programs = pods.map((pod) =>
        kubectl.start(['attach', pod, `--container=${container}`, '--stdin', '--quiet']),
      );
      const resources = cleanUp.move();
      return { programs, [Symbol.asyncDispose]: () => resources.disposeAsync() };
    },
  };
}

export const podExitedMessage =
  'a pod of the load has exited; --load-image must name the image of this version of kafka-chaos';

/** @returns the names of the pods; undefined while some are not running */
async function findRunning(kubectl: Kubectl, job: string, count: number): Promise<string[] | undefined> {
  const selector = `--selector=job-name=${job.split('/')[1]}`;
  const pods: Pod[] = JSON.parse(await kubectl.run(['get', 'pods', selector, '--output=json'])).items;
  const states = pods.flatMap(({ status }) => status.containerStatuses ?? []).map(({ state }) => state);
  const stuck = states.find(({ waiting }) =>
    /BackOff|Never|Invalid|Create.*Error/.test(waiting?.reason ?? ''),
  );
  if (stuck !== undefined)
    throw new StartError(
      `a pod of the load cannot start: ${stuck.waiting!.message ?? stuck.waiting!.reason}`,
    );
  if (states.some(({ terminated }) => terminated !== undefined)) throw new StartError(podExitedMessage);
  return states.filter(({ running }) => running).length === count
    ? pods.map(({ metadata }) => metadata.name)
    : undefined;
}

function defineJob(image: string, count: number): object {
  const labels = { 'app.kubernetes.io/name': 'kafka-chaos', 'app.kubernetes.io/component': 'load' };
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' };
  const spec = {
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    terminationGracePeriodSeconds: 1,
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    topologySpreadConstraints: [{ ...spread, labelSelector: { matchLabels: labels } }],
    containers: [
      {
        name: container,
        image,
        command: ['node', generator],
        stdin: true,
        stdinOnce: true,
        resources: { requests: { cpu: '100m', memory: '256Mi' } },
        securityContext: {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ['ALL'] },
        },
      },
    ],
  };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { generateName: 'kafka-chaos-load-', labels },
    spec: {
      parallelism: count,
      completions: count,
      backoffLimit: 0,
      // Long enough to see a pod that has failed at its start.
      ttlSecondsAfterFinished: 10,
      activeDeadlineSeconds: longestJobSeconds,
      template: { metadata: { labels }, spec },
    },
  };
}

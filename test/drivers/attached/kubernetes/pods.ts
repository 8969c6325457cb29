/** Pods as the API returns them, and what is on their disks. */
import type { Inspection } from '../../../../src/drivers/attached/kubernetes/inspect-pod.ts';
import type { Pod } from '../../../../src/drivers/attached/kubernetes/pod.ts';

/** A running pod of the StatefulSet that its name begins with. */
export const createPod = (name: string, spec: Partial<Pod['spec']> = {}): Pod => ({
  metadata: { name, uid: `uid of ${name}`, ownerReferences: [{ kind: 'StatefulSet' }] },
  spec: {
    hostname: name,
    subdomain: name.replace(/-\d+$/, ''),
    restartPolicy: 'Always',
    containers: [
      {
        name: 'kafka',
        ports: [{ containerPort: 9092 }],
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
      },
    ],
    volumes: [{ name: 'data', persistentVolumeClaim: {} }],
    ...spec,
  },
  status: {
    podIP: '10.0.0.1',
    containerStatuses: (spec.containers ?? [{ name: 'kafka' }]).map(({ name }) => ({
      name,
      state: { running: { startedAt: 'first' } },
    })),
  },
});

export const createInspection = (changes: Partial<Inspection> = {}): Inspection => ({
  clusterId: 'shop',
  nodeId: 0,
  topicIds: ['aa'],
  directories: ['/data/log'],
  isFirstProcess: false,
  hasPrlimit: false,
  ...changes,
});

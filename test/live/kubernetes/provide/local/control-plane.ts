import { waitFor } from '../../../in-use/cluster/wait-for.ts';
import { authority, certificate, context, key, serviceAccountKey } from './credentials.ts';
import { controlPlaneAddress, kubeconfig, serviceRange } from './layout.ts';
import type { Machine } from './machine.ts';

const corefile = `.:53 {
  bind ${controlPlaneAddress}
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig ${kubeconfig} ${context}
    pods insecure
    ttl 5
  }
}
`;

/** Starts the control plane and the DNS server as plain processes. */
export async function startControlPlane(machine: Machine): Promise<void> {
  const start = (program: string, flags: Record<string, string | number | boolean>) =>
    machine.start(program, ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`));

  // In memory, so that a busy disk does not stall the API.
  start('etcd', { 'data-dir': '/run/etcd', logger: 'zap' });
  start('kube-apiserver', {
    'etcd-servers': 'http://127.0.0.1:2379',
    'advertise-address': controlPlaneAddress,
    'service-cluster-ip-range': serviceRange,
    'authorization-mode': 'RBAC',
    'client-ca-file': authority,
    'tls-cert-file': certificate,
    'tls-private-key-file': key,
    'kubelet-client-certificate': certificate,
    'kubelet-client-key': key,
    'kubelet-preferred-address-types': 'InternalIP',
    'service-account-issuer': 'https://kubernetes.default.svc',
    'service-account-key-file': serviceAccountKey,
    'service-account-signing-key-file': serviceAccountKey,
    // This feature needs a newer etcd than conda-forge has.
    'feature-gates': 'WatchList=false',
  });
  await waitFor('the API server is ready', () => machine.run('kubectl', 'get', '--raw=/readyz'), 500);

  const alone = { kubeconfig, 'leader-elect': false, 'secure-port': 0 };
  start('kube-scheduler', alone);
  start('kube-controller-manager', {
    ...alone,
    'root-ca-file': authority,
    'service-account-private-key-file': serviceAccountKey,
  });
  start('coredns', { conf: machine.write('Corefile', corefile) });
}

/** One certificate serves the API server, the kubelets and all their clients. */
import { writeFileSync } from 'node:fs';
import { runCommand } from '../../../../../src/base/run-command.ts';
import { apiServiceAddress, controlPlaneAddress, inState, kubeconfig } from './layout.ts';

export const authority = inState('ca.crt');
export const certificate = inState('admin.crt');
export const key = inState('admin.key');
export const serviceAccountKey = inState('service-accounts.key');
export const context = 'local';

/** Writes the files above, and the kubeconfig. */
export async function createCredentials(): Promise<void> {
  const authorityKey = inState('ca.key');
  const issue = (...args: string[]) =>
    runCommand('openssl', [
      ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 7'.split(' '),
      ...args,
    ]);
  await issue('-subj', '/CN=kafka-chaos-test', '-keyout', authorityKey, '-out', authority);
  await issue(
    ...['-subj', '/O=system:masters/CN=admin', '-keyout', key, '-out', certificate],
    ...['-CA', authority, '-CAkey', authorityKey, '-addext', 'basicConstraints=CA:FALSE'],
    ...[
      '-addext',
      `subjectAltName=IP:${controlPlaneAddress},IP:${apiServiceAddress},DNS:kubernetes.default.svc`,
    ],
  );
  await runCommand('openssl', [
    'ecparam',
    '-name',
    'prime256v1',
    '-genkey',
    '-noout',
    '-out',
    serviceAccountKey,
  ]);

  const cluster = { server: `https://${controlPlaneAddress}:6443`, 'certificate-authority': authority };
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': context,
    contexts: [{ name: context, context: { cluster: context, user: 'admin' } }],
    clusters: [{ name: context, cluster }],
    users: [{ name: 'admin', user: { 'client-certificate': certificate, 'client-key': key } }],
  };
  writeFileSync(kubeconfig, JSON.stringify(config));
}

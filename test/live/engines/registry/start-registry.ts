/** A company's registry, with TLS and a login, on the machine of an engine. */
import { join } from 'node:path';
import { followEngine, nameImage } from '../../../../src/drivers/docker/images/build.ts';
import { createAuthority } from '../../../../src/drivers/docker/security/certificates.ts';
import { waitFor } from '../../in-use/cluster/wait-for.ts';
import { install, type StandIn, stateFolder } from '../stand-ins/engines.ts';

export const registry = '127.0.0.1:5443';
export const prefix = `${registry}/hub`;
export const account = { username: 'ann', password: 'Tr0ub4dor:and-3', serveraddress: registry };
/** The registries of all machines have the same images. */
export const storageFolder = join(stateFolder, 'registry');

export async function startRegistry({ machine, docker }: StandIn): Promise<void> {
  await install({ 'docker-registry': 'docker-registry', htpasswd: 'apache2-utils' });
  const authority = await createAuthority();
  const { certificate, key } = await authority.issue('registry', ['127.0.0.1']);
  // Podman reads this folder too.
  await machine.run('mount', '--mkdir', '--types', 'tmpfs', 'tmpfs', '/etc/docker');
  const trusted = machine.write('registry-ca.pem', authority.certificate);
  await machine.run('install', '-D', trusted, `/etc/docker/certs.d/${registry}/ca.crt`);
  const users = await machine.run('htpasswd', '-Bbn', account.username, account.password);
  const configuration = {
    version: '0.1',
    storage: { filesystem: { rootdirectory: storageFolder } },
    auth: { htpasswd: { realm: 'company', path: machine.write('htpasswd', users) } },
    http: {
      addr: registry,
      tls: {
        certificate: machine.write('registry.pem', certificate),
        key: machine.write('registry.key', key),
      },
    },
  };
  machine.start('docker-registry', 'serve', machine.write('registry.json', configuration));
  await waitFor('the registry accepts the login', () => docker.checkAuth(account));
}

/** Pushes an image of the engine to the mirror. */
export async function push({ docker }: StandIn, image: string, name: string): Promise<void> {
  await nameImage(docker, image, `${prefix}/${name}`);
  await followEngine(docker, await docker.getImage(`${prefix}/${name}`).push({ authconfig: account }));
}

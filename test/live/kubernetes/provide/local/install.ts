/** Gets the programs of Kubernetes from conda-forge and Debian. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { EnvironmentError } from '../../../../../src/base/errors.ts';
import { findProgram, runCommand } from '../../../../../src/base/run-command.ts';
import { ensurePrograms } from '../../../../../src/drivers/docker/engine/install.ts';
import { cacheFolder, unpackPackage } from '../debian-packages.ts';

const version = '1.34.3';

const condaEnvironments = {
  [`kubernetes-${version}`]: [
    ...['server', 'node', 'client'].map((part) => `kubernetes-${part}=${version}`),
    'etcd',
  ],
  'coredns-1.8.4': ['coredns=1.8.4'],
};

const machinePrograms = [
  { program: 'containerd', package: 'containerd' },
  { program: 'runc', package: 'runc' },
  { program: 'ip', package: 'iproute2' },
  { program: 'iptables', package: 'iptables' },
  { program: 'openssl', package: 'openssl' },
  { program: 'tini', package: 'tini' },
];

/**
 * Also adds the programs to the PATH of this process.
 * @returns the folder of the network plugins
 */
export async function installKubernetes(): Promise<string> {
  await ensurePrograms(machinePrograms, 'to set up Kubernetes', console.log);
  for (const [name, packages] of Object.entries(condaEnvironments)) {
    const folder = join(cacheFolder, name);
    const stamp = join(folder, 'complete');
    if (existsSync(stamp)) continue;
    if (findProgram('micromamba') === undefined)
      throw new EnvironmentError('Kubernetes comes from conda-forge; install micromamba, and try again');
    console.log(`installing ${packages.join(', ')} (first time only)`);
    rmSync(folder, { recursive: true, force: true });
    await runCommand('micromamba', [
      'create',
      '--yes',
      '--prefix',
      folder,
      '--channel',
      'conda-forge',
      ...packages,
    ]);
    writeFileSync(stamp, '');
  }
  const folders = Object.keys(condaEnvironments).map((name) => join(cacheFolder, name, 'bin'));
  process.env.PATH = [...folders, process.env.PATH, '/usr/sbin'].join(delimiter);
  return join(await unpackPackage('containernetworking-plugins'), 'usr/lib/cni');
}

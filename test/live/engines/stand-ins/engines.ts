/** Real engines, each on a machine of its own that has no route to the outside. Needs root on Debian. */
import { chownSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import Docker from 'dockerode';
import { ensurePrograms } from '../../../../src/drivers/docker/engine/install.ts';
import { unpackFromDebian } from '../../../../src/drivers/docker/images/go.ts';
import { createAuthority } from '../../../../src/drivers/docker/security/certificates.ts';
import { waitFor } from '../../in-use/cluster/wait-for.ts';
import { ip, type Machine, startMachine } from '../../machine.ts';

/** Not in root's cache, because other users must read it. The engines keep their images there. */
export const stateFolder = join(tmpdir(), 'kafka-chaos-engines');
export const nobody = 65534;
export const asNobody = ['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups'];
/** Of the engine's machine, for the machine of the user. */
export const engineAddress = '10.78.0.1';
export const remoteHost = `tcp://${engineAddress}:2376`;

export interface StandIn extends AsyncDisposable {
  machine: Machine;
  docker: Docker;
  socket: string;
  folder: string;
}

/** A current Docker with the containerd image store. It also listens on port 2376, with mutual TLS. */
export async function startDocker(name = 'docker', settings: object = {}): Promise<StandIn> {
  return await startEngine(name, async (machine, socket, folder) => {
    const authority = await createAuthority();
    const server = await authority.issue('engine', [engineAddress]);
    const client = await authority.issue('user');
    mkdirSync(join(folder, 'client'), { recursive: true });
    machine.write('client/cert.pem', client.certificate);
    machine.write('client/key.pem', client.key);
    const configuration = {
      hosts: [`unix://${socket}`, 'tcp://0.0.0.0:2376'],
      tlsverify: true,
      tlscacert: machine.write('client/ca.pem', authority.certificate),
      tlscert: machine.write('cert.pem', server.certificate),
      tlskey: machine.write('key.pem', server.key),
      'cgroup-parent': join(readOwnCgroup(), `kafka-chaos-test-${name}`),
      features: { 'containerd-snapshotter': true },
      ...settings,
    };
    machine.start('dockerd', '--config-file', machine.write('daemon.json', configuration));
  });
}

export const getTlsVariables = ({ folder }: StandIn) => ({
  DOCKER_HOST: remoteHost,
  DOCKER_TLS_VERIFY: '1',
  DOCKER_CERT_PATH: join(folder, 'client'),
});

/** The same Docker as the user nobody. With cgroups v1, it can neither pause nor limit containers. */
export async function startRootlessDocker(): Promise<StandIn> {
  await install({ slirp4netns: 'slirp4netns', newuidmap: 'uidmap' });
  await unpackFromDebian('trixie', ['rootlesskit'], join(stateFolder, 'rootlesskit'));
  return await startEngine('rootless', async (machine, socket, folder) => {
    chownSync(folder, nobody, nobody);
    const ids = machine.write('subordinate-ids', 'nobody:200000:65536\n');
    for (const file of ['/etc/subuid', '/etc/subgid']) await machine.run('mount', '--bind', ids, file);
    await machine.run('install', '--directory', `--owner=${nobody}`, '/run/user');
    // Its own copy of the device that slirp4netns needs, with the permissions of ordinary distributions.
    await machine.run('mount', '--types', 'tmpfs', 'tmpfs', '/dev/net');
    await machine.run('mknod', '--mode=666', '/dev/net/tun', 'c', '10', '200');
    const script = join(stateFolder, 'docker/usr/share/docker.io/contrib/dockerd-rootless.sh');
    const variables = [`HOME=${folder}`, 'XDG_RUNTIME_DIR=/run/user'];
    machine.start('env', ...variables, ...asNobody, script, `--host=unix://${socket}`);
  });
}

export async function startPodman(name = 'podman'): Promise<StandIn> {
  await install({ podman: 'podman' });
  await unpackFromDebian('bookworm', ['netavark', 'aardvark-dns'], join(stateFolder, 'netavark'));
  return await startEngine(name, async (machine, socket) => {
    const configuration = `[containers]
default_ulimits = ["nofile=20000:20000", "nproc=5000:5000"]
[network]
network_backend = "netavark"
network_config_dir = "/var/lib/containers/networks"
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
helper_binaries_dir = ["${join(stateFolder, 'netavark/usr/lib/podman')}"]
`;
    const variable = `CONTAINERS_CONF=${machine.write('containers.conf', configuration)}`;
    machine.start('env', variable, 'podman', 'system', 'service', '--time=0', `unix://${socket}`);
  });
}

async function startEngine(
  name: string,
  start: (machine: Machine, socket: string, folder: string) => Promise<void>,
): Promise<StandIn> {
  await install({ ip: 'iproute2', iptables: 'iptables', runc: 'runc', tini: 'tini' });
  await unpackFromDebian('sid', ['docker.io', 'containerd'], join(stateFolder, 'docker'));
  const programs = ['docker/usr/sbin', 'docker/usr/bin', 'docker/usr/libexec/docker', 'rootlesskit/usr/bin'];
  const PATH = [...programs.map((each) => join(stateFolder, each)), '/usr/sbin', '/usr/bin'].join(delimiter);
  const folder = join(stateFolder, 'machines', name);
  const socket = join(folder, 'engine.sock');
  rmSync(socket, { force: true });
  await using undo = new AsyncDisposableStack();
  const machine = undo.use(await startMachine(name, folder, { PATH }));
  await ip(machine, 'link set lo up');
  await start(machine, socket, folder);
  const docker = new Docker({ socketPath: socket, host: undefined, protocol: 'http' });
  await waitFor(`${name} responds (its log is in ${folder})`, () => docker.ping());
  chownSync(socket, nobody, nobody);
  undo.move();
  return { machine, docker, socket, folder, [Symbol.asyncDispose]: machine[Symbol.asyncDispose] };
}

/** The machine of a user. Its only link, `lan`, leads to the engine. */
export async function startUserMachine({ machine: engine }: StandIn): Promise<Machine> {
  const folder = join(stateFolder, 'machines', `${engine.name}-user`);
  const user = await startMachine('user', folder, { PATH: process.env.PATH });
  await ip(engine, `link add lan type veth peer name lan netns ${user.pid}`);
  await ip(engine, `address add ${engineAddress}/24 dev lan`);
  await ip(user, 'address add 10.78.0.2/24 dev lan');
  await ip(user, 'link set lo up');
  for (const each of [engine, user]) await ip(each, 'link set lan up');
  return user;
}

/** @param packages by a program of each */
export const install = (packages: Record<string, string>) =>
  ensurePrograms(
    Object.entries(packages).map(([program, name]) => ({ program, package: name })),
    'to test other engines',
    console.log,
  );

/** Limits of the tests also hold for their containers. */
const readOwnCgroup = () => /:cpu(?:,\w+)?:(.*)/.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '/';

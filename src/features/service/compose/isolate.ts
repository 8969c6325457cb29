/**
 * Makes a copy of a Compose project that shares no name, port, network or writable data with the original.
 */

import { createHash } from 'node:crypto';
import { dnsOptions } from '../../../drivers/docker/hosts.ts';
import {
  type ComposeModel,
  type ComposeService,
  type ContentSource,
  listExtraHosts,
  listHostNames,
  type Mount,
  machineNames,
} from './model.ts';
import { classifyMount, type Folders, isCopied } from './mounts.ts';
import type { ProjectRequest } from './project.ts';
import { selectSafeFields } from './safe-fields.ts';

/** An internal network has no route to the outside, but the machine still answers at its bridge address. */
const barriers = {
  docker: {
    network: { driver_opts: { 'com.docker.network.bridge.inhibit_ipv4': 'true' } },
    // Older engines would pass unknown names on to the resolver of the machine.
    dns: ['127.0.0.1'],
    hosts: [],
  },
  // Its DNS server needs that address. Rootless, the bridge is not in the network of the machine.
  podman: { network: {}, dns: [], hosts: machineNames.map((name) => `${name}:127.0.0.1`) },
};

interface Copy extends Pick<ProjectRequest, 'service' | 'attacked' | 'store' | 'isScaled'> {
  name: string;
  labels: Record<string, string>;
  folders: Folders;
  engine: keyof typeof barriers;
}

export function isolateProject(model: ComposeModel, copy: Copy): ComposeModel & { name: string } {
  const { name, labels, engine } = copy;
  const closedNetwork = { internal: true, enable_ipv6: false, labels, ...barriers[engine].network };
  const services = mapValues(model.services, (_, key) => isolateService(key, model, copy));
  const networks = Object.values(services).flatMap((service) => Object.keys(service.networks ?? {}));
  const mounts = Object.values(services).flatMap((service) => service.volumes ?? []);
  const mounted = mounts.flatMap(({ type, source }) => (type === 'volume' && source) || []);
  const volumes = [...Object.keys(model.volumes ?? {}), ...mounted];
  const copySource = ({ file, environment, content, external }: ContentSource): ContentSource =>
    environment === undefined ? { file, content, external } : { environment };
  return {
    name,
    services,
    'x-variables': model['x-variables'],
    configs: mapValues(model.configs ?? {}, copySource),
    secrets: mapValues(model.secrets ?? {}, copySource),
    networks: Object.fromEntries(networks.map((network) => [network, closedNetwork])),
    volumes: Object.fromEntries(volumes.map((volume) => [volume, { labels }])),
  };
}

function isolateService(name: string, { services }: ComposeModel, copy: Copy): ComposeService {
  const service = services[name]!;
  const { image, build, networks = {}, depends_on = {}, links, volumes = [] } = service;
  const builder = build
    ? name
    : Object.keys(services).find((each) => services[each]!.build && services[each]!.image === image);
  const { safe } = selectSafeFields(service);
  // The team's project has one instance. Several would fight over the lock of a state directory.
  const isPrivate = ({ source }: Mount): boolean =>
    name === copy.service &&
    copy.isScaled === true &&
    Object.values(services).every(
      (each) => each === service || !each.volumes?.some((other) => other.source === source),
    );
  const isolated: ComposeService = {
    ...safe,
    ...(safe.network_mode === undefined && {
      // Without a network, Compose would add an open one.
      networks: mapValues(Object.keys(networks).length > 0 ? networks : { default: null }, () => ({
        aliases: listHostNames(name, service),
      })),
      dns: barriers[copy.engine].dns,
      dns_opt: safe.dns_opt ?? dnsOptions,
      extra_hosts: [...listExtraHosts(safe), ...barriers[copy.engine].hosts],
    }),
    labels: copy.labels,
    logging: { driver: 'json-file' },
    image: builder ? nameImage(builder, services[builder]!) : image,
    depends_on: Object.fromEntries(Object.entries(depends_on).filter(([other]) => other in services)),
    links: links?.filter((link) => link.split(':')[0]! in services),
    volumes: volumes.map((mount) => isolateMount(mount, copy.folders, isPrivate(mount))),
  };
  if (name === copy.store) return keepOnDisk(isolated);
  // An exit must have the same effect, whichever of the named services a run tests.
  if (name !== copy.service)
    return copy.attacked?.includes(name) ? { ...isolated, restart: 'unless-stopped' } : isolated;
  // kafka-chaos starts the instances itself, and counts their exits.
  const deploy = { ...safe.deploy, replicas: undefined, restart_policy: undefined };
  return { ...isolated, restart: 'no', scale: undefined, deploy };
}

const hash = (data: unknown): string =>
  createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 12);

/** The same in later runs, so that images do not pile up. Two builds with one tag would race. */
const nameImage = (name: string, { build }: ComposeService): string =>
  `kafka-chaos/compose:${hash([name, build])}`;

export const nameFolderVolume = (source: string): string => `folder-${hash(source)}`;
const isFolderVolume = (volume: string): boolean => /^folder-[\da-f]{12}$/.test(volume);

/** A folder becomes a volume, which the same services share. A single file is read-only. */
function isolateMount(mount: Mount, folders: Folders, isPrivate: boolean): Mount {
  const { type, source = '', target, read_only = false } = mount;
  const kind = classifyMount(mount);
  if (kind === 'own') return mount;
  if (isCopied(mount, folders))
    return { type: 'volume', source: nameFolderVolume(source), target, read_only, volume: { nocopy: true } };
  if (kind === 'file') return { type, source, target, read_only: true };
  if (isPrivate) return { type: 'volume', target };
  return { type: 'volume', source: `data-${hash(source)}`, target, read_only };
}

/** A tmpfs would lose the results when a fault stops the store. */
function keepOnDisk({ tmpfs = [], volumes = [], ...service }: ComposeService): ComposeService {
  const mounts = [...volumes, ...tmpfs.map((each) => ({ type: 'tmpfs', target: each.split(':')[0]! }))];
  const toDisk = (mount: Mount): Mount =>
    mount.type === 'tmpfs' ? { type: 'volume', target: mount.target } : mount;
  return { ...service, volumes: mounts.map(toDisk) };
}

const mapValues = <From, To>(
  all: Record<string, From>,
  map: (value: From, key: string) => To,
): Record<string, To> =>
  Object.fromEntries(Object.entries(all).map(([key, value]) => [key, map(value, key)]));

/** The local disk of a service in the copy of a project: the volumes that no other service mounts. */
export function listOwnVolumes({ services }: ComposeModel, name: string): string[] {
  const ofOthers = Object.entries(services).flatMap(([key, { volumes = [] }]) =>
    key === name ? [] : volumes,
  );
  return (services[name]?.volumes ?? [])
    .flatMap(({ type, source, read_only }) => (type === 'volume' && !read_only && source) || [])
    .filter((source) => !isFolderVolume(source) && ofOthers.every((other) => other.source !== source));
}

/** For a further instance, which in production has a disk of its own. */
export function replaceOwnVolumes<Copy extends ComposeModel>(copy: Copy, name: string): Copy {
  const own = listOwnVolumes(copy, name);
  const service = copy.services[name]!;
  const volumes = service.volumes?.map((mount) =>
    own.includes(mount.source ?? '') ? { type: 'volume', target: mount.target } : mount,
  );
  return { ...copy, services: { ...copy.services, [name]: { ...service, volumes } } };
}

/** @returns the paths in the container. These folders have the team's own files, so they are never emptied */
export const listWritableFolders = ({ services }: ComposeModel, name: string): string[] =>
  (services[name]?.volumes ?? [])
    .filter(({ source = '', read_only }) => isFolderVolume(source) && !read_only)
    .map(({ target }) => target);

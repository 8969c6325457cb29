/** Finds the services that depend on the team's machine, and so cannot work in an isolated copy. */
import { formatCount, joinWithAnd } from '../../../base/text/words.ts';
import { getAddress, type ProjectKafka } from './brokers.ts';
import { type ComposeModel, type ComposeService, listExtraHosts, type Mount, machineNames } from './model.ts';
import { classifyMount, copyLimits, type Folders } from './mounts.ts';
import { listPublishedPorts } from './published-ports.ts';
import { findAddresses, listKafkaAddresses, listOfNames, listSettings } from './settings.ts';

/** `reason` is the rest of a sentence about the service. `override` is the YAML that removes the obstacle. */
export type Obstacle = { reason: string } & ({ override: string } | { remedy: string });

const reset = (field: string, reason: string): Obstacle => ({ reason, override: `${field}: !reset null` });

/** Compose merges mounts by their target, so the other mounts stay. */
const emptyMounts = (mounts: readonly Mount[]): string =>
  `volumes: [${mounts.map(({ target }) => `'${target}'`).join(', ')}]`;

/** @returns what the service needs of the machine or of other containers */
export function findIsolationObstacle(
  service: ComposeService,
  model: ComposeModel,
  kafka: ProjectKafka,
): Obstacle | undefined {
  const { volumes = [], volumes_from = [], networks = {}, network_mode: mode = 'none' } = service;
  if (!/^(none$|service:)/.test(mode)) return reset('network_mode', `has network_mode: ${mode}`);
  const shared = ['pid', 'ipc'].find((field) => /^(host|container:)/.test(String(service[field])));
  if (shared !== undefined) return reset(shared, `has ${shared}: ${service[shared]}`);
  const field = ['privileged', 'devices', 'external_links', 'provider', 'use_api_socket'].find(
    (each) => service[each],
  );
  if (field !== undefined) return reset(field, `uses "${field}"`);
  if (volumes_from.some((from) => from.startsWith('container:')))
    return reset('volumes_from', 'uses the volumes of another container');
  const describe = ({ source }: Mount): string => `mounts ${source}, which is not an ordinary file`;
  const mounts = volumes.filter((each) => classifyMount(each) === 'unsafe');
  if (mounts.length > 0) return { reason: describe(mounts[0]!), override: emptyMounts(mounts) };
  const config = listConfigMounts(service, model).find((each) =>
    ['unsafe', 'folder'].includes(classifyMount(each)),
  );
  if (config !== undefined)
    return {
      reason: describe(config),
      remedy: 'add a file to --compose that gives this config or secret an ordinary file',
    };
  if (Object.values(networks).some((network) => network?.ipv4_address ?? network?.ipv6_address))
    return {
      reason: 'has a fixed IP address',
      override: `networks: !override [${Object.keys(networks).join(', ')}]`,
    };
  return explainHostUse(service, model, kafka);
}

/** Mounted instead of copied, a folder would expose every socket that is created in it. */
export function explainLargeFolder({ volumes = [] }: ComposeService, folders: Folders): Obstacle | undefined {
  const large = volumes.find(
    (each) => classifyMount(each) === 'folder' && folders.get(each.source!)!.entries === undefined,
  );
  return (
    large && {
      reason: `mounts ${large.source}, which is too large to copy (over ${formatCount(copyLimits.entries)} entries or ${copyLimits.bytes / 1e9} GB)`,
      remedy: 'mount only the subfolders that it needs, or put the files into its image',
    }
  );
}

/** Compose mounts the files of configs and secrets. */
function listConfigMounts(service: ComposeService, model: ComposeModel): Mount[] {
  return (['configs', 'secrets'] as const)
    .flatMap((kind) => (service[kind] ?? []).flatMap(({ source }) => model[kind]?.[source]?.file ?? []))
    .map((source) => ({ type: 'bind', source, target: '' }));
}

/** Names all places at once, each with the address in the project if a service publishes its port. */
function explainHostUse(
  service: ComposeService,
  model: ComposeModel,
  kafka: ProjectKafka,
): Obstacle | undefined {
  const { environment, command, entrypoint } = service;
  const aliases = listExtraHosts(service).flatMap((each) => /^(.+)[=:]host-gateway$/.exec(each)?.[1] ?? []);
  const names = [...machineNames, ...aliases.filter((name) => name !== 'localhost')];
  const texts = { ...environment, 'its command': [entrypoint, command].flat().join(' ') };
  const settings = listSettings(service, model);
  const uses = Object.entries(texts).flatMap(([place, text]) => {
    const name = text?.split(/[^\w.-]+/).find((word) => names.includes(word));
    if (name === undefined || listOfNames.test(place)) return [];
    const own = settings.filter((each) => each.place === place);
    const [address] = findAddresses(own, names);
    const isOfKafka = kafka.brokers.length === 0 && listKafkaAddresses(own).some(({ host }) => host === name);
    return {
      place,
      name,
      instead: isOfKafka ? getAddress(kafka) : address && findInnerAddress(address.port, model, kafka),
    };
  });
  if (uses.length === 0) return undefined;
  const reason = `connects to your machine (${uses[0]!.name} in ${joinWithAnd(uses.map(({ place }) => place))})`;
  if (uses.every(({ place, instead }) => instead === undefined && place !== 'its command'))
    return { reason, override: `environment: { ${uses.map(({ place }) => `${place}: ''`).join(', ')} }` };
  const changes = uses.map(({ place, instead = 'a service of the project' }) => `${instead} in ${place}`);
  return { reason, remedy: `add a file to --compose that uses ${joinWithAnd(changes)}` };
}

function findInnerAddress(port: number, model: ComposeModel, kafka: ProjectKafka): string | undefined {
  const found = listPublishedPorts(model).find((each) => each.port === port);
  return (
    found && (kafka.brokers.includes(found.service) ? getAddress(kafka) : `${found.service}:${found.target}`)
  );
}

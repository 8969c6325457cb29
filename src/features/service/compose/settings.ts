/** The texts that configure a service, and the addresses in them. The content of its image is unknown. */
import { join, posix } from 'node:path';
import { shortenPath } from '../../../base/shorten-path.ts';
import { getCommand } from '../../../kafka/setup/compose/kafka-services.ts';
import {
  type ComposeModel,
  type ComposeService,
  listExtraHosts,
  listHostNames,
  unescapeDollars,
} from './model.ts';
import { type Folders, listFolders } from './mounts.ts';
import { readSmallFile } from './secrets.ts';

export interface Setting {
  /** The name of a variable or a file, or words such as "its command". */
  place: string;
  kind: 'variable' | 'command' | 'file';
  text: string;
}

export interface Address extends Setting {
  host: string;
  port: number;
}

/** Lists of names to accept or to announce. A shared env_file gives the broker's to every service. */
export const listOfNames = /no_proxy$|allow(ed)?_?hosts$|(cors|allowed|trusted)_?origins?$|advertised_/i;
const brokerSetting = /^KAFKA_(CFG_)?(LISTENERS|ZOOKEEPER_CONNECT|CONTROLLER_QUORUM_\w+)$/;

export function listSettings(service: ComposeService, model: ComposeModel): Setting[] {
  const { environment = {}, healthcheck, configs = [] } = service;
  const variables = Object.entries(environment).flatMap(([place, value]): Setting[] => {
    if (!value || listOfNames.test(place) || brokerSetting.test(place)) return [];
    const port = /HOST$/.test(place) && environment[place.replace(/HOST$/, 'PORT')];
    return [{ place, kind: 'variable', text: port ? `${value}:${port}` : value }];
  });
  const settings: Setting[] = [
    ...variables,
    { place: 'its command', kind: 'command', text: getCommand(service) },
    { place: 'its health check', kind: 'command', text: healthcheck?.test?.join(' ') ?? '' },
    ...configs.map(({ source }) => {
      const { content, file = '' } = model.configs?.[source] ?? {};
      return toFile(`the config ${source}`, content ?? readSmallFile(unescapeDollars(file)));
    }),
    ...listMountedFiles(service).map((path) => toFile(shortenPath(path), readSmallFile(path))),
  ];
  return settings.map(removeComments);
}

const toFile = (place: string, text: string): Setting => ({ place, kind: 'file', text });

const comments = /(^|[ \t])(#|\/\/ ).*|<!--[\s\S]*?-->/gm;
const removeComments = (setting: Setting): Setting => ({
  ...setting,
  text: setting.text.replaceAll(comments, ''),
});

/** A folder has the files of other services too, so only those count that the service names. */
function listMountedFiles(service: ComposeService): string[] {
  const { volumes = [], environment = {}, working_dir: folder = '/' } = service;
  const words = [getCommand(service), ...Object.values(environment)].join(' ').match(/[\w./-]+/g) ?? [];
  const named = [...new Set(words)].map((word) => posix.resolve(String(folder), word));
  return volumes
    .filter(({ type }) => type === 'bind')
    .flatMap(({ source = '', target }) =>
      [target, ...named.filter((path) => path.startsWith(posix.join(target, '/')))].map((path) =>
        join(unescapeDollars(source), path.slice(target.length)),
      ),
    );
}

const configFile = /\.(xml|ya?ml|json|properties|conf|cfg|toml|ini|env)$/;
const ofOtherPrograms = /(^|\/)(node_modules\/|(docker-)?compose[^/]*\.ya?ml$)/;

/** The configuration files in the mounted folders. The service may read any of them, or none. */
export const listFolderSettings = (service: ComposeService, folders: Folders): Setting[] =>
  listFolders(service).flatMap((source) =>
    (folders.get(source)?.entries ?? [])
      .filter((name) => configFile.test(name) && !ofOtherPrograms.test(name))
      .map((name) => join(unescapeDollars(source), name))
      .map((path) => removeComments(toFile(shortenPath(path), readSmallFile(path)))),
  );

export const findAddresses = (settings: readonly Setting[], hosts: readonly string[]): Address[] =>
  listAddresses(settings).filter(({ host }) => hosts.includes(host));

const listAddresses = (settings: readonly Setting[]): Address[] =>
  settings.flatMap((setting) =>
    // Wait scripts also write `nc -z kafka 9092` and /dev/tcp/kafka/9092.
    [
      ...setting.text
        .replaceAll(/(?:\bnc(?: -\w+| \d+)* |\/dev\/tcp\/)([\w.-]+)[ /]/g, ' $1:')
        .matchAll(address),
    ]
      .map(([, host, port]) => ({ ...setting, host: host!, port: Number(port) }))
      .filter(({ port }) => port < 65_536),
  );

/** Not a version, as in kafka:3.9, and not a password, as in kafka:1234@db. */
const address = /(?<![\w.]|\w-)(\w[\w.-]*):(\d{2,5})(?![\w@]|\.\d)/g;

export const listWords = (settings: readonly Setting[]): Set<string> =>
  new Set(settings.flatMap(({ text }) => text.split(/[^\w.-]+/)));

/** A service itself, and the services that depend on it or have its name in their settings. */
export function listUsers(used: string, model: ComposeModel): string[] {
  const hosts = new Set(listHostNames(used, model.services[used]!));
  const isUser = (service: ComposeService): boolean =>
    used in (service.depends_on ?? {}) || !hosts.isDisjointFrom(listWords(listSettings(service, model)));
  return Object.keys(model.services).filter((name) => name === used || isUser(model.services[name]!));
}

/** The addresses of Kafka brokers whose host is no service of the project. */
export function findOutsideBrokers(
  settings: readonly Setting[],
  service: ComposeService,
  { services }: ComposeModel,
): Address[] {
  const known = [
    ...Object.entries(services).flatMap(([name, each]) => listHostNames(name, each)),
    ...[...(service.links ?? []), ...listExtraHosts(service)].flatMap((each) => each.split(/[:=]/)),
    ...(service.network_mode === undefined ? [] : ['localhost', '127.0.0.1']),
  ].map((name) => name.toLowerCase());
  return listKafkaAddresses(settings).filter(({ host }) => !known.includes(host.toLowerCase()));
}

export const listKafkaAddresses = (settings: readonly Setting[]): Address[] =>
  listAddresses(settings).filter(isOfKafka);

const earlierInList = /(?:(?:\w+:\/\/)?[\w.-]+:\d+["']?, *["']?)+$/;

/** Few hosts prove anything, so the word right before the address must. MQTT has brokers too. */
function isOfKafka(address: Address): boolean {
  const label = getLabel(address)
    .replace(/(PLAINTEXT|\w*SSL|SASL_\w+):\/\/$/i, '')
    .replace(earlierInList, '');
  const name = /([\w.-]+)[\s=:"'[]*$/.exec(label)?.[1] ?? '';
  if (/bootstrap.?servers?$|kafka.(brokers?|broker.list)$/i.test(name)) return true;
  if (/^kafka/.test(address.host) && /9092$/.test(`${address.port}`)) return true;
  return (
    /(brokers?|broker.list|kafka(.(hosts?|servers?|url|addr(ess)?))?)$/i.test(name) &&
    /909\d$/.test(`${address.port}`)
  );
}

/** The name of the variable, and the text before the address in its line. */
export function getLabel({ place, kind, text, host, port }: Address): string {
  const line = text
    .slice(0, text.indexOf(`${host}:${port}`))
    .split('\n')
    .at(-1)!;
  return `${kind === 'variable' ? place : ''} ${line}`;
}

/** Decides which services of a Compose project start, and refuses a project that cannot be kept apart. */
import { resolve } from 'node:path';
import { StartError, UsageError } from '../../../base/errors.ts';
import { isLoopback } from '../../../base/loopback.ts';
import { shortenPath } from '../../../base/shorten-path.ts';
import { joinWithAnd, shortenList } from '../../../base/text/words.ts';
import { isZooKeeper } from '../../../kafka/setup/compose/kafka-services.ts';
import { adaptService, inheritVolumes } from './adapt.ts';
import { requireAddresses } from './addresses.ts';
import { findKafka, type ProjectKafka } from './brokers.ts';
import { type Choice, chooseServices } from './choose.ts';
import { readComposeFile, runCompose } from './command.ts';
import { nameFiles } from './files.ts';
import { isolateProject } from './isolate.ts';
import { type ComposeModel, type ComposeService, listHostNames, unescapeDollars } from './model.ts';
import { type Folder, type Folders, listEmptiedMounts, listFolders, scanFolder } from './mounts.ts';
import { explainLargeFolder, findIsolationObstacle, type Obstacle } from './obstacles.ts';
import type { ComposeFiles, ProjectRequest } from './project.ts';
import { holdPorts, type LocalPort, listPublishedPorts, planLocalPorts } from './published-ports.ts';
import { listServices, namesKafka } from './roles.ts';
import { selectSafeFields } from './safe-fields.ts';
import { findAddresses, listSettings } from './settings.ts';

interface ProjectPlan {
  /** Only with the services that start. */
  model: ComposeModel;
  kafka: ProjectKafka;
  /** The services that a fault can cut off. */
  dependencies: string[];
  /** What a command finds on this machine. Empty if the service runs in the project. */
  localPorts: LocalPort[];
  /** The folders that these services mount. */
  folders: Folders;
  /** Why each of the other services does not start, and what the copies lack. */
  leftOut: string[];
  /** The part of `leftOut` that can explain why no record comes out. */
  gaps: string[];
}

/** All runs of a command test the same project. */
const models = new Map<string, ComposeModel>();

/** @throws UsageError if Compose refuses the files */
export async function readProject(files: ComposeFiles, signal?: AbortSignal): Promise<ComposeModel> {
  const key = [files]
    .flat()
    .map((path) => resolve(path))
    .join();
  const model = models.get(key) ?? (await readComposeFile(files, signal));
  models.set(key, model);
  return model;
}

/**
 * Looks at the mounted folders as they are now.
 * @throws UsageError with the reason if the project cannot run
 */
export async function planProject(request: ProjectRequest, signal: AbortSignal): Promise<ProjectPlan> {
  return await selectServices(request, await readProject(request.file, signal), signal);
}

export async function selectServices(
  request: ProjectRequest,
  original: ComposeModel,
  signal: AbortSignal,
): Promise<ProjectPlan> {
  const { service, store, urls, up } = request;
  const file = nameFiles(request.file);
  const kafka = findKafka(original, file);
  const replaced = [...kafka.brokers, ...kafka.quorum];
  const model = inheritVolumes(original, replaced);
  const services = new Map(Object.entries(model.services));
  const zookeepers = kafka.quorum.filter((name) => isZooKeeper(services.get(name)!));
  const names = [...services.keys()].filter((name) => !replaced.includes(name));
  for (const name of replaced) if (!zookeepers.includes(name)) services.delete(name);
  if (names.length === 0 && service !== undefined)
    throw new UsageError(
      `${file} has only Kafka; start your service with --service-command instead of --service`,
    );
  const choices = [`use one of these: ${names.join(', ')}`, model.profileProblem ?? []].flat().join('; ');
  const findHost = (url: string): string => {
    const { hostname, port, protocol } = new URL(url);
    const host =
      service === undefined && isLoopback(hostname)
        ? listPublishedPorts(model).find((each) => each.port === Number(port || 80))?.service
        : names.find((name) => listHostNames(name, services.get(name)!).includes(hostname));
    // At localhost, the test records would go to the team's running project.
    if (host === undefined)
      throw new UsageError(`the host of ${url} is not a service of ${file}; ${choices}`);
    if (protocol !== 'http:') throw new UsageError(`${url}: use http:// for a service of ${file}`);
    return host;
  };
  const named = request.dependencies?.map((each) => (each.includes('://') ? findHost(each) : each));
  const dependencies = [...new Set(named)];
  const needed = [
    service ?? [],
    request.alsoNeeded ?? [],
    store ?? [],
    urls.map(findHost),
    dependencies,
  ].flat();
  // The list for `docker compose up` may well have the broker.
  needed.push(...(up ?? []).filter((name) => services.has(name) || !replaced.includes(name)));
  const unknown = needed.find((name) => !services.has(name));
  if (unknown !== undefined)
    throw new UsageError(`${file} has no service ${unknown} besides Kafka; ${choices}`);
  if (store !== undefined && store === service)
    throw new UsageError(`${service} cannot be both the service and its store`);
  if (dependencies.some((name) => name === service))
    throw new UsageError(`${service} cannot be its own dependency`);

  const scanned = new Map<string, Folder>();
  const findObstacle = async (name: string): Promise<Obstacle | undefined> => {
    const own = services.get(name)!;
    const obstacle = findIsolationObstacle(own, model, kafka);
    for (const source of obstacle === undefined ? listFolders(own) : [])
      if (!scanned.has(source)) scanned.set(source, await scanFolder(source, signal));
    return obstacle ?? explainLargeFolder(own, scanned);
  };
  const choice = await chooseServices(
    { ...model, services: Object.fromEntries(services) },
    { file, needed, isComplete: up !== undefined, zookeepers, findObstacle, folders: scanned },
  );
  const { started } = choice;
  const { ports, warnings } = requireAddresses(
    choice,
    model,
    kafka,
    request.attacked ?? [service ?? []].flat(),
  );
  const used = [store ?? [], dependencies].flat();
  const localPorts =
    service === undefined ? planLocalPorts(model, { ...kafka, ports }, { file, started, used }) : [];
  const selected = started.map((name): [string, ComposeService] => [
    name,
    adaptService(name, model, kafka, started),
  ]);
  const sources = selected.flatMap(([, own]) => listFolders(own));
  const folders = new Map([...scanned].filter(([source]) => sources.includes(source)));
  const gaps = [
    ...describeUnneeded(choice, model, up !== undefined),
    ...choice.blocked,
    ...warnings,
    ...(service === undefined ? describeRivals(started, needed, model, kafka) : []),
    ...describeEmptied(selected, folders),
  ];
  return {
    model: { ...model, services: Object.fromEntries(selected) },
    kafka: { ...kafka, ports, quorum: kafka.quorum.filter((name) => !started.includes(name)) },
    dependencies,
    localPorts,
    folders,
    leftOut: [...gaps, ...describeOmissions(selected, folders)],
    gaps,
  };
}

/** With more services, the advice to start fewer is worth a line. */
const manyServices = 10;

function* describeUnneeded(
  { started, required, unneeded }: Choice,
  model: ComposeModel,
  hasList: boolean,
): Generator<string> {
  const list = (names: string[]): string => shortenList(names.join(', '), 8);
  const reason = hasList ? 'not in --compose-up' : 'user interfaces and load generators';
  if (unneeded.length > 0) yield `not started (${reason}): ${list(unneeded)}`;
  const settings = required.flatMap((name) => listSettings(model.services[name]!, model));
  const dialed = unneeded.filter(
    (name) => findAddresses(settings, listHostNames(name, model.services[name]!)).length > 0,
  );
  if (hasList && dialed.length > 0)
    yield `started services have the address of ${list(dialed)}; add those that they need to --compose-up`;
  if (!hasList && started.length - required.length > manyServices)
    yield `${started.length} services start; to start fewer, name those that the test needs in --compose-up`;
}

/** A container with the same program would do part of the work of the command, also during its faults. */
function* describeRivals(
  started: readonly string[],
  needed: readonly string[],
  model: ComposeModel,
  kafka: ProjectKafka,
): Generator<string> {
  for (const name of listServices(model, kafka, 'application'))
    if (started.includes(name) && !needed.includes(name) && namesKafka(name, model, kafka))
      yield `${name} starts beside your command, and uses Kafka too; if it is the same service, name only the other services in --compose-up`;
}

function* describeEmptied(services: [string, ComposeService][], folders: Folders): Generator<string> {
  for (const [name, service] of services)
    for (const { source, target } of listEmptiedMounts(service, folders))
      yield `${name} starts with an empty ${target}, because your folder ${shortenPath(unescapeDollars(source!))} may hold its earlier state; if it needs those files, mount it read-only (:ro), or put them into its image`;
}

function* describeOmissions(services: [string, ComposeService][], folders: Folders): Generator<string> {
  for (const [name, service] of services) {
    const files = listFolders(service).flatMap((source) => folders.get(source)!.omitted);
    const omitted = [...selectSafeFields(service).omitted.map((field) => `"${field}"`), ...files];
    if (omitted.length > 0)
      yield `to keep the test isolated, ${name} starts without ${shortenList(omitted.join(', '), 5)}`;
  }
}

/**
 * Plans the project, and lets Compose validate the copy. It needs no engine.
 * @returns lines for a dry run
 * @throws UsageError with the reason if the project cannot run
 */
export async function checkProject(request: ProjectRequest, signal: AbortSignal): Promise<string[]> {
  const { model, kafka, localPorts, folders, leftOut } = await planProject(request, signal);
  (await holdPorts(localPorts, (client) => client.destroy()))[Symbol.dispose]();
  const copy = isolateProject(model, {
    ...request,
    name: 'kafka-chaos-check',
    labels: {},
    folders,
    engine: 'docker',
  });
  await runCompose(copy, ['config', '--quiet'], signal).catch((error) => {
    if (!(error instanceof StartError)) throw error;
    throw new UsageError(
      `kafka-chaos cannot make a valid copy of ${nameFiles(request.file)}; ${error.message}`,
    );
  });
  const ports = `(port ${kafka.ports.join(', ')})`;
  const place =
    kafka.brokers.length > 0
      ? `with the test cluster in the place of ${[`${kafka.brokers.join(', ')} ${ports}`, ...kafka.quorum].join(', ')}`
      : `and add the test cluster as ${kafka.hostNames.join(', ')} ${ports}`;
  const served = localPorts.flatMap(({ port, service, leadsTo }) =>
    leadsTo === 'nothing'
      ? []
      : `${leadsTo === 'kafka' ? 'the test cluster' : `the copy of ${service}`} at localhost:${port}`,
  );
  return [
    `start ${Object.keys(model.services).join(', ') || 'no container'} from ${nameFiles(request.file)}, ${place}`,
    ...(served.length > 0 ? [`your command finds ${joinWithAnd(served)}`] : []),
    ...leftOut,
  ];
}

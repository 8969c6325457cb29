/**
 * Chooses the services that start. A file does not show all that a service needs: an address can be in its
 * code. So without a list from the user, only services of a known kind are left out.
 */
import { UsageError } from '../../../base/errors.ts';
import { type ComposeModel, type ComposeService, listHostNames } from './model.ts';
import type { Folders } from './mounts.ts';
import type { Obstacle } from './obstacles.ts';
import { isLoadGenerator, telemetryAgent, userInterface } from './roles.ts';
import { listFolderSettings, listSettings, listWords, type Setting } from './settings.ts';

interface ChoiceOptions {
  /** For messages. */
  file: string;
  /** The services that the test names. */
  needed: readonly string[];
  /** Whether only they start, with their dependencies. */
  isComplete: boolean;
  /** Kafka's ZooKeeper servers, which others may use too. */
  zookeepers: readonly string[];
  findObstacle(name: string): Promise<Obstacle | undefined>;
  /** Has the folders of a service once `findObstacle` has accepted it. */
  folders: Folders;
}

export interface Choice {
  started: string[];
  /** The test cannot start without them. */
  required: string[];
  /** `docker compose up` would start them too. */
  unneeded: string[];
  /** A sentence for each service that cannot be isolated. */
  blocked: string[];
}

/** @throws UsageError with a remedy if a required service cannot be isolated */
export async function chooseServices(model: ComposeModel, options: ChoiceOptions): Promise<Choice> {
  const { services } = model;
  const { needed, isComplete, zookeepers, findObstacle, folders } = options;
  const names = Object.keys(services);
  const profiles = needed.flatMap((name) => services[name]!.profiles ?? []);
  const active = names.filter(
    (name) => services[name]!.profiles?.some((each) => profiles.includes(each)) ?? true,
  );
  const isOnDemand = (name: string): boolean =>
    zookeepers.includes(name) || (!isComplete && userInterface.test(services[name]!.image ?? ''));
  const isDispensable = (name: string): boolean =>
    zookeepers.includes(name) || telemetryAgent.test(`${name} ${services[name]!.image}`);
  const listDependencies = (name: string): string[] =>
    listReferences(services[name]!).filter((other) => other in services);
  const isOptional = (name: string, other: string): boolean =>
    services[name]!.depends_on?.[other]?.required === false;
  const listRequired = (name: string): string[] =>
    listDependencies(name).filter((other) => !isOptional(name, other) && !isDispensable(other));

  const required = follow(needed, listRequired);
  for (const name of required) {
    const obstacle = await findObstacle(name);
    const users = needed.includes(name) ? [] : required.filter((each) => listRequired(each).includes(name));
    if (obstacle !== undefined) throw refuse(options.file, name, obstacle, users);
  }
  const usual = active.filter((name) => !isOnDemand(name) && !isLoadGenerator(name, services[name]!));
  const wanted = new Set([...needed, ...(isComplete ? [] : usual)]);
  const blocked = new Map<string, string>();
  for (const name of wanted) {
    for (const each of follow([name], listRequired)) {
      const obstacle = blocked.has(name) ? undefined : await findObstacle(each);
      if (obstacle) blocked.set(name, `${name} does not start, because ${each} ${obstacle.reason}`);
    }
    if (blocked.has(name)) continue;
    for (const other of listDependencies(name))
      if (active.includes(other) || !isOptional(name, other)) wanted.add(other);
    const addNamed = (others: readonly string[], settings: Setting[]): void => {
      const words = listWords(settings);
      for (const other of others)
        if (listHostNames(other, services[other]!).some((host) => words.has(host))) wanted.add(other);
    };
    addNamed(active.filter(isOnDemand), listSettings(services[name]!, model));
    // A needless ZooKeeper does no harm, but a missing one stops its users. So a weaker sign is enough.
    const unwanted = zookeepers.filter((other) => active.includes(other) && !wanted.has(other));
    if (unwanted.length > 0) addNamed(unwanted, listFolderSettings(services[name]!, folders));
  }
  return {
    started: names.filter((name) => wanted.has(name) && !blocked.has(name)),
    required,
    unneeded: active.filter((name) => !wanted.has(name) && !zookeepers.includes(name)),
    blocked: [...blocked.values()],
  };
}

/** Compose has already added `links`, `volumes_from` and `network_mode` to `depends_on`. */
const listReferences = ({ depends_on = {}, build }: ComposeService): string[] => [
  ...Object.keys(depends_on),
  ...Object.values(build?.additional_contexts ?? {}).flatMap(
    (each) => /^service:(.+)/.exec(`${each}`)?.[1] ?? [],
  ),
];

function follow(first: readonly string[], listNext: (name: string) => string[]): string[] {
  const found = new Set(first);
  for (const name of found) for (const next of listNext(name)) found.add(next);
  return [...found];
}

function refuse(file: string, name: string, obstacle: Obstacle, users: readonly string[]): UsageError {
  const remedy =
    'override' in obstacle
      ? `if it works without that, add a file to --compose with "services: { ${name}: { ${obstacle.override} } }"`
      : obstacle.remedy;
  const resets = users.map((user) => `${user}: { depends_on: { ${name}: !reset null } }`).join(', ');
  const orOmit =
    resets && `; if the test does not need ${name}, add a file to --compose with "services: { ${resets} }"`;
  return new UsageError(
    `a copy of ${file} cannot be isolated from your machine, because ${name} ${obstacle.reason}; ${remedy}${orOmit}`,
  );
}

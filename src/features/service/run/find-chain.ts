/** Finds the path of the inputs through a Compose project, from the topics that each service uses. */
import type { Hop } from '../chain.ts';
import type { Traffic } from './record-wire.ts';

export interface ChainEvidence {
  /** By service. */
  traffic: ReadonlyMap<string, Pick<Traffic, 'reads' | 'writes'>>;
  /** The topics in which all inputs have appeared, apart from the input and the output. */
  carriers: readonly string[];
  /** Missing if the inputs come from outside of Kafka. */
  input?: string | undefined;
  /** Missing if the output command shows the results. */
  output?: string | undefined;
  /** The services that the team has named. */
  named: readonly string[];
  /** The service to which the inputs are posted. */
  api?: string | undefined;
  /** The services that the Compose file connects to the place of the results. */
  storeUsers: readonly string[];
}

/** Services that all read each other's topics would have too many paths. */
const maxPaths = 10_000;

/** @returns the shortest of the paths with the most named services; undefined unless there is exactly one */
export function findHops(evidence: ChainEvidence): Hop[] | undefined {
  const paths = listPaths(evidence).take(maxPaths).toArray();
  if (paths.length === maxPaths) return undefined;
  const countNamed = (path: Hop[]): number =>
    evidence.named.filter((name) => path.some(({ service }) => service === name)).length;
  const compare = (a: Hop[], b: Hop[]): number => countNamed(b) - countNamed(a) || a.length - b.length;
  const [best, ...others] = paths.filter((path) => isComplete(path, evidence)).sort(compare);
  if (others.some((path) => compare(best!, path) === 0)) return undefined;
  // A later service uses the same database. It has the results only if the team has named it.
  const longer = others.find((path) => evidence.output === undefined && continues(path, best!));
  if (longer === undefined) return best;
  return evidence.named.includes(longer.at(-1)!.service) ? longer : undefined;
}

const continues = (path: readonly Hop[], start: readonly Hop[]): boolean =>
  start.every(({ service, from }, index) => service === path[index]?.service && from === path[index].from);

function isComplete(path: readonly Hop[], { output, storeUsers, named, traffic }: ChainEvidence): boolean {
  const { service, to } = path.at(-1)!;
  if (output !== undefined) return to === output;
  const writers = storeUsers.filter((each) => traffic.get(each)?.reads.size);
  return to === undefined && (writers.length > 0 ? writers : named).includes(service);
}

function* listPaths(evidence: ChainEvidence): Generator<Hop[]> {
  if (evidence.input !== undefined) return yield* extendPath([], evidence.input, evidence);
  const { traffic, carriers, api = '' } = evidence;
  const hasCarrier = (topics?: ReadonlySet<string>): boolean => carriers.some((each) => topics?.has(each));
  // Behind an outbox, the first writer is not the API.
  const isFirst = (service: string): boolean =>
    hasCarrier(traffic.get(api)?.writes) ? service === api : !hasCarrier(traffic.get(service)!.reads);
  for (const [service, { writes }] of traffic)
    for (const to of carriers)
      if (isFirst(service) && writes.has(to)) yield* extendPath([{ service, to }], to, evidence);
}

function* extendPath(path: readonly Hop[], from: string, evidence: ChainEvidence): Generator<Hop[]> {
  const { traffic, carriers, output } = evidence;
  const unused = carriers.filter((topic) => path.every(({ to }) => to !== topic));
  for (const [service, { reads, writes }] of traffic) {
    if (!reads.has(from)) continue;
    yield [...path, { service, from, ...(writes.has(output!) && { to: output }) }];
    for (const to of unused)
      if (writes.has(to)) yield* extendPath([...path, { service, from, to }], to, evidence);
  }
}

import type { TeamTraits } from '../judge/formats/team-traits.ts';
import { findTeamFile, readTeamFiles } from '../kafka/access/team-files.ts';
import { findOrigin } from '../kafka/setup/origin.ts';
import type { SetupFiles } from '../kafka/setup/read-setup.ts';
import { listFixedTimeouts } from '../kafka/setup/strimzi/ignored-settings.ts';
import { splitByRole } from '../model/cluster/client-timeouts.ts';
import { isOtherService } from '../model/cluster/provider.ts';
import { parseSettings } from '../model/cluster/settings.ts';
import { type ClientOptions, hasRole, isDescribed, parseClients } from '../model/cluster/team-client.ts';
import type { Project } from './project/project.ts';
import { findZoneWeakness } from './risks/assess.ts';
import { assessIsr } from './risks/isr-weakness.ts';
import { formatSome } from './risks/rule.ts';
import type { ZoneOptions } from './risks/zones.ts';

export interface TraitOptions extends ZoneOptions, ClientOptions {
  cluster?: string | undefined;
  adviceFor?: 'all' | 'clients' | undefined;
  serviceClient?: string | undefined;
  longestPause?: number | undefined;
  set?: readonly string[] | undefined;
  expect?: string | undefined;
  serviceCommand?: string | undefined;
  compose?: string | readonly string[] | undefined;
  outputCommand?: string | undefined;
}

/** Reads what advice on timeouts needs to know about a team, for `recommend` and for the runs alike. */
export function readTeamTraits(options: TraitOptions, files: SetupFiles, project?: Project): TeamTraits {
  const { adviceFor, serviceClient, expect } = options;
  const hasService =
    (options.serviceCommand ?? options.compose ?? project?.service ?? serviceClient) !== undefined;
  // Transactions do not cover a store. `recommend` starts no service, so it has no option for this key.
  const hasStore = options.outputCommand !== undefined || project?.unused.includes('output-command');
  const guarantee = hasStore ? 'at-least-once' : expect;
  const clientFiles = readTeamFiles(options);
  const hasClientFile = clientFiles.length > 0;
  const overrides = parseSettings(options.set ?? []);
  const { broker = {}, producer, consumer } = overrides;
  const settings: Record<string, string> = Object.assign(
    {},
    ...clientFiles.map((each) => each.settings),
    producer,
    consumer,
  );
  const hasName = (pattern: RegExp): boolean =>
    [...clientFiles.flatMap(({ names }) => names), ...Object.keys(settings)].some((name) =>
      pattern.test(name),
    );

  const findTransactions = (): TeamTraits['transactions'] => {
    if (Object.values(settings).some((value) => value.startsWith('exactly_once'))) return 'streams';
    if (hasName(/transactional\.id$/) || guarantee === 'exactly-once') return 'own';
    if (settings['exactly.once.source.support']?.toLowerCase() === 'enabled') return 'own';
    if (clientFiles.some(({ otherClients }) => otherClients.includes('streams.processing.guarantee')))
      return undefined;
    if (hasName(/transaction(\.timeout\.ms|Timeout)$/)) return undefined;
    // A service often sets its transactional.id in code.
    return guarantee !== undefined || (hasClientFile && !hasService) ? 'none' : undefined;
  };
  const accepted = Object.entries(project?.accept ?? {}).flatMap(([name, { maxOutageMs, of }]) =>
    maxOutageMs === undefined ? [] : { experiment: name === 'all' ? undefined : name, maxOutageMs, of },
  );
  const { provider } = files;
  const fixedKeys = listFixedTimeouts(files.brokerConfig?.cluster);
  // A copy of the client settings lacks what `init` could not read in the original.
  const unreadOfCopy =
    (hasClientFile ? findOrigin(clientFiles[0]!.path) : files.origin)?.unreadOfClients ?? [];
  const unread = [
    ...clientFiles.flatMap((each) => (hasRole(each, 'producer') ? each.unreadProducers : [])),
    ...unreadOfCopy.map(({ subject }) => subject),
  ];
  const clients = parseClients(options.client);
  return {
    pauseMs: options.longestPause,
    acceptedMs: Object.fromEntries(accepted.map((each) => [each.experiment ?? 'all', each.maxOutageMs])),
    ...(accepted.length > 0 && { accepted }),
    provider,
    transactions: findTransactions(),
    serviceClient,
    hasService,
    hasClientFile,
    ...(clients.some(isDescribed) && {
      describedClients: clients.map((each) => {
        const file = findTeamFile(clientFiles, each, options);
        return { ...each, config: file?.path, settings: splitByRole(file?.settings, overrides) };
      }),
    }),
    ...(hasService &&
      hasClientFile &&
      options.clientConfig === undefined && { serviceSettings: splitByRole({}, overrides) }),
    ...(unread.length > 0 && producer?.acks === undefined && { unreadProducers: formatSome(unread) }),
    ...(hasService &&
      options.cluster === undefined &&
      (files.brokerConfig === undefined || isOtherService(provider)) && { hasDefaultCluster: true }),
    hasZones: options.zones !== undefined,
    zoneWeakness: findZoneWeakness(files, broker, options, project),
    ...assessIsr(files, broker, options, clientFiles),
    isManaged: adviceFor === undefined ? provider !== undefined : adviceFor === 'clients',
    ...(adviceFor === undefined && fixedKeys.length > 0 && { fixedKeys }),
    isStaticMember: hasName(/group\.instance\.id$/),
  };
}

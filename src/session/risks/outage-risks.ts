import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import type { Objectives } from '../../judge/formats/objectives.ts';
import type { Assessment, OutageRisk } from '../../judge/formats/risks.ts';
import type { TeamTraits } from '../../judge/formats/team-traits.ts';
import { type CurrentOutage, listCurrentOutages } from '../../judge/timeouts/current-outages.ts';
import { slowFollower } from '../../judge/timeouts/failures.ts';
import { canChange, isService, type Setting } from '../../judge/timeouts/situation.ts';
import { findFileOwner } from '../../judge/timeouts/team.ts';
import { combineSettings, readTeamFiles } from '../../kafka/access/team-files.ts';
import { spreadOverRoles } from '../../kafka/setup/fit-setup.ts';
import type { SetupFiles } from '../../kafka/setup/setup-files.ts';
import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import type { Mode } from '../../model/cluster/mode.ts';
import { mergeSettings, parseSettings, type Settings } from '../../model/cluster/settings.ts';
import type { ClientOptions } from '../../model/cluster/team-client.ts';
import type { Planned } from '../../runner/suite/plan.ts';

interface SettingsFile {
  path: string;
  settings: Readonly<Record<string, string>>;
}

/** Where a team's timeouts come from, and who waits for them. */
export interface TimeoutSources {
  brokerFile: SettingsFile | undefined;
  clientFile: SettingsFile | undefined;
  /** From `set`. They override the files. */
  overrides: Settings;
  clients: readonly string[];
  traits: TeamTraits;
}

/** @returns none for a migration, or if a timeout is not a number, which the readers of the files report */
export function estimateOutages(sources: TimeoutSources, mode: Mode, maxOutageMs: number): CurrentOutage[] {
  if (mode === 'zk-to-kraft') return [];
  const { brokerFile, clientFile, overrides, clients, traits } = sources;
  const settings = {
    ...mergeSettings(spreadOverRoles(brokerFile?.settings, mode), overrides),
    ...splitByRole(clientFile?.settings, overrides),
  };
  try {
    return listCurrentOutages({ ...traits, mode, settings, clients }, maxOutageMs);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** The files and options of a command. */
interface TimeoutOptions extends ClientOptions {
  brokerConfig: SettingsFile | undefined;
  set?: readonly string[] | undefined;
}

/** @returns one risk for each setting, with the longest outage that it causes */
export function findOutageRisks(
  { brokerConfig, set = [], ...options }: TimeoutOptions,
  modes: readonly Mode[],
  { maxOutageMs, clients, traits }: Pick<Objectives, 'maxOutageMs' | 'clients' | 'traits'>,
): OutageRisk[] {
  if (maxOutageMs === undefined || traits === undefined) return [];
  const files = readTeamFiles(options);
  const sources: TimeoutSources = {
    brokerFile: brokerConfig,
    clientFile: files[0] && {
      path: files.map(({ path }) => path).join(' or '),
      settings: combineSettings(files),
    },
    overrides: parseSettings(set),
    clients,
    traits,
  };
  const excessive = modes
    .flatMap((mode) => estimateOutages(sources, mode, maxOutageMs))
    .filter(({ atMostMs, limitMs }) => atMostMs > limitMs)
    // The defaults of a test cluster do not fail a service.
    .filter(
      ({ setting }) => !traits.hasDefaultCluster || setting.library || setting.current !== setting.byDefault,
    );
  const bySetting = Map.groupBy(excessive, ({ setting: { name, current } }) => `${name}=${current}`);
  return Array.from(bySetting, ([setting, outages]) => {
    const longest = outages.toSorted((a, b) => b.atMostMs - a.atMostMs)[0]!;
    const { failure, situation, limitMs, atMostMs, atLeastMs } = longest;
    return {
      setting,
      source: findSource(longest.setting, sources, isService(situation)),
      failure: failure.title,
      limitMs,
      atMostMs,
      // A provider may replace its brokers sooner than Apache Kafka does.
      ...(atLeastMs !== undefined && situation.provider === undefined && { atLeastMs }),
      ...(limitMs > maxOutageMs && { isAccepted: true }),
      ...(!canChange(longest.setting, situation) && { isFixed: true }),
    };
  });
}

/** The same for the runs that `max-outage` limits. The timeouts of an existing cluster are unknown. */
export function findPlannedOutageRisks(
  planned: readonly Planned[],
  options: Omit<TimeoutOptions, 'brokerConfig'> & { cluster?: string | undefined },
  { brokerConfig }: SetupFiles,
): OutageRisk[] {
  const limited = planned.flatMap(({ mode, objectives }) =>
    objectives && !objectives.isPlanned && !objectives.forcesOutage ? { mode, objectives } : [],
  );
  if (limited.length === 0 || options.cluster !== undefined) return [];
  const modes = [...new Set(limited.map(({ mode }) => mode))];
  const hasFollowers = planned.some(({ sizes }) => sizes.brokers > 1);
  return findOutageRisks({ ...options, brokerConfig }, modes, limited[0]!.objectives).filter(
    ({ failure }) => hasFollowers || failure !== slowFollower.title,
  );
}

function findSource(
  { role, key, name, library, isForTransactions }: Setting,
  { brokerFile, clientFile, overrides, traits }: TimeoutSources,
  isOfService: boolean,
): string {
  const has = (settings: Settings[Setting['role']]): boolean =>
    (settings?.[name] ?? settings?.[key]) !== undefined;
  if (has(overrides[role])) return 'from "set"';
  if (role !== 'producer' && role !== 'consumer')
    return has(brokerFile?.settings) ? `in ${brokerFile!.path}` : "Kafka's default";
  const own = findFileOwner(traits, { library, role, isService: isOfService });
  const shared = (isOfService && traits.serviceSettings) || splitByRole(clientFile?.settings, {});
  if (has((own?.settings ?? shared)[role])) return `in ${own?.config ?? clientFile!.path}`;
  if (isForTransactions && traits.transactions === 'streams') return 'the default of Kafka Streams';
  return `the default of ${library === 'java' ? 'the Java client' : library}`;
}

/** What a dry run cannot estimate. The runs themselves show the library and the timeouts of a service. */
export function listUnestimated(planned: readonly Planned[]): Gap[] {
  const isUnknown = planned.some(
    ({ objectives }) =>
      objectives?.maxOutageMs !== undefined &&
      objectives.traits?.hasService &&
      objectives.traits.serviceClient === undefined,
  );
  const subject = 'whether all timeouts of your service fit max-outage';
  return isUnknown ? [{ subject, reason: 'its library is unknown (set service-client)' }] : [];
}

/** Without the team's files, nothing else can be assessed. */
const ofTimeoutsOnly: Assessment = {
  risks: [],
  isJudged: false,
  basis: 'Estimated from the timeouts of the test cluster.',
  notChecked: [{ subject: 'the replicas of your production topics', reason: '--topics is missing' }],
};

export const addOutageRisks = (
  assessment: Assessment | undefined,
  outageRisks: OutageRisk[],
): Assessment | undefined =>
  outageRisks.length === 0 ? assessment : { ...(assessment ?? ofTimeoutsOnly), outageRisks };

import type { Gap } from '../base/gap.ts';
import { listServiceTopics } from '../features/service/run/session/flags.ts';
import { isOwnService, type TeamService } from '../features/service/run/session/suites.ts';
import type { SetupFiles } from '../kafka/setup/read-setup.ts';
import { parseSettings } from '../model/cluster/settings.ts';
import { sessionExtensions } from './installed.ts';
import type { CommandUse } from './options/setup-use.ts';
import type { WorkloadOptions } from './options/workload.ts';
import type { Project } from './project/project.ts';

/** The parts of a team's system that the verdict of a command would seem to cover. */
export function listUnusedParts(
  use: CommandUse,
  options: WorkloadOptions & {
    security?: string | undefined;
    set?: readonly string[] | undefined;
  },
  {
    project,
    files,
    service,
  }: { project: Project | undefined; files: SetupFiles; service: TeamService | undefined },
): Gap[] {
  const { name, system, upgrades } = use;
  const isUnused = (key: string): boolean => project?.unused.includes(key) ?? false;
  const reason =
    system === 'existing'
      ? `not named in the section "${name}" of the project file`
      : 'the project file does not start it with these options';
  const hasService = isOwnService(service);
  const security =
    options.security ?? parseSettings(options.set ?? []).cluster?.security ?? files.brokerConfig?.security;
  const lacksClients = isUnused('client-config') || (isUnused('client') && options.client === undefined);
  return [
    ['service-command', 'compose'].some(isUnused) && !hasService && { subject: 'your service', reason },
    service?.start === 'compose' &&
      /SSL|SASL/i.test(`${security}`) && {
        subject: 'the TLS and login of your service',
        reason: 'in Compose, it connects without them',
      },
    system !== 'existing' && options.cluster === undefined && findUnlistedTopics(options, files),
    lacksClients && { subject: 'your client settings', reason },
    ...(upgrades ? listUnrehearsed(options, hasService) : []),
    ...sessionExtensions.flatMap((each) => each.listGaps?.(use, options) ?? []),
  ].filter((gap) => gap !== false);
}

/** In production, such a topic can have fewer replicas, or too few partitions for a second instance. */
function findUnlistedTopics(options: WorkloadOptions, { topics }: SetupFiles): Gap | false {
  const unlisted = listServiceTopics(options).filter((name) => topics?.every((topic) => topic.name !== name));
  return (
    unlisted.length > 0 && {
      subject: `your partitions and replicas of ${unlisted.join(', ')}`,
      reason: 'a topic that is missing from your topics file is created like the test topic',
    }
  );
}

const listUnrehearsed = ({ client, clientConfig }: WorkloadOptions, hasService: boolean): (Gap | false)[] => [
  (client ?? clientConfig) === undefined &&
    !hasService && {
      subject: 'your clients',
      reason: 'the rehearsal had neither --client nor your service',
      needs: 'client',
    },
];

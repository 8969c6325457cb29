/** Gives the client libraries of a run the producer and consumer settings of the team's files. */

import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import type { Say } from '../../base/say.ts';
import { type ClientFile, otherClientsReason } from '../../kafka/access/client-settings.ts';
import {
  combineSettings,
  findTeamFile,
  listWeakWithoutFile,
  readTeamFiles,
} from '../../kafka/access/team-files.ts';
import { describeIgnored, formatSettingName } from '../../kafka/clients/ignored-settings.ts';
import {
  type ClientChoice,
  findLibrary,
  libraryNames,
  listInstalledLibraries,
  nameProgram,
} from '../../kafka/clients/index.ts';
import type { ClientLibrary, ClientSettings } from '../../kafka/clients/library.ts';
import { librdkafkaPrefix } from '../../kafka/clients/library-settings.ts';
import { librdkafka } from '../../kafka/clients/librdkafka.ts';
import { parseSettings } from '../../model/cluster/settings.ts';
import {
  type ClientOptions,
  clientRoles,
  hasRole,
  parseClients,
  type TeamClient,
} from '../../model/cluster/team-client.ts';
import { isPath } from '../../runner/experiment/data-file.ts';
import {
  type Application,
  listIgnoredSettings,
  listLibraries,
  type Workload,
  withApplications,
  workloadSchema,
} from '../../runner/experiment/workload.ts';
import { oneOf } from './values.ts';

/** A test client, with what the team's own clients of its library do. */
export type TeamApplication = ClientChoice & Pick<Application, 'zone' | 'writes' | 'reads'> & { acks?: '1' };

export interface TeamClients {
  /** The value of `--client`, or else the library of the file. */
  client: string | undefined;
  applications: TeamApplication[];
  /** Gives the settings of the files to a workload that already has its applications. */
  configure(workload: Workload): Workload;
  notChecked: Gap[];
}

/** @throws UsageError if a library is unknown or cannot have its role, or a file has no client settings */
export function readTeamClients(
  flags: ClientOptions & { set?: readonly string[] | undefined },
  say: Say = () => {},
): TeamClients {
  const written = readTeamFiles(flags, say);
  const client = flags.client ?? (written[0] && chooseLibrary(written[0], say));
  const clients =
    client === 'all'
      ? listInstalledLibraries()
          .map(({ name }) => name)
          .join()
      : client;
  const team = parseClients(clients).map((each) => ({ ...each, choice: chooseClient(each.library) }));
  const byName = Map.groupBy(team, ({ choice }) => choice.client);
  const weak = listWeakWithoutFile(flags, parseSettings(flags.set ?? []).producer).map(
    ({ library }) => library,
  );
  const applications = Array.from(
    byName.values(),
    (same): TeamApplication => ({
      ...same[0]!.choice,
      ...findTasks(same),
      ...(weak.includes(same[0]!.library) && { acks: '1' }),
    }),
  );
  if (written.length === 0)
    return { client, applications, configure: (workload) => workload, notChecked: [] };

  const files = written.map((file) => {
    const users = team.filter((each) => findTeamFile(written, each, flags) === file);
    return {
      ...file,
      settings: markHomonyms(
        file,
        users.map(({ choice }) => findLibrary(choice)!),
      ),
    };
  });
  // A service, and the applications that an experiment brings along, have no file of their own.
  const shared = splitSettings(combineSettings(files));
  const configureApplication = (application: Application): Application => {
    const same = byName.get(application.client) ?? [];
    if (same.length === 0 || team.every(({ config }) => config === undefined))
      return { ...application, ...(application.writes !== false && shared.ofProducers) };
    const own = same.map((each) => ({
      role: each.role,
      settings: findTeamFile(files, each, flags)?.settings,
    }));
    const { ofProducers, clientSettings } = splitSettings(combineSettings(own));
    return { ...application, ...ofProducers, clientSettings };
  };
  const configure = ({ applications, clientSettings, ...workload }: Workload): Workload => ({
    ...workload,
    applications: applications
      .map(configureApplication)
      .map((each) =>
        each.clientSettings
          ? { ...each, clientSettings: { ...each.clientSettings, ...clientSettings } }
          : each,
      ),
    clientSettings: { ...shared.clientSettings, ...clientSettings },
  });
  const listIgnored = (all: Application[]) => {
    const workload = configure({ ...workloadSchema.parse({}), applications: all });
    return listIgnoredSettings(listLibraries(workload), workload);
  };

  const ofFiles = listNotChecked(
    files.flatMap(({ applicationOnly }) => applicationOnly),
    'the test clients do not use the ids, racks and classes of your service',
  );
  for (const { subject, reason } of ofFiles) say(`not checked: ${subject}, because ${reason}`);
  const ofLibraries = listIgnored(withApplications(workloadSchema.parse({}), applications).applications);
  const reported = new Set<string>();
  return {
    client,
    applications,
    notChecked: [
      ...ofFiles,
      ...files.flatMap((file) => [...listNotChecked(file.otherClients, otherClientsReason), ...file.unread]),
      ...ofLibraries.map(({ client, names, reason }) => ({
        subject: `${names.map(formatSettingName).join(', ')} with ${client}`,
        reason,
      })),
    ],
    configure(workload) {
      for (const ignored of listIgnored(workload.applications)) {
        const paths = byName
          .get(ignored.client)
          ?.flatMap(({ config }) => config ?? [])
          .join(', ');
        const line = `${paths || files[0]!.path}: ${describeIgnored(ignored)}`;
        if (!reported.has(line)) say(line);
        reported.add(line);
      }
      return configure(workload);
    },
  };
}

/** A name of `list clients`, or the path of a program; `java@b` runs in zone b. */
export function chooseClient(text: string): TeamApplication {
  const [, name, zone] = /^([\w-]+)@(\w+)$/.exec(text) ?? [];
  if (name !== undefined) return { ...chooseClient(name), zone: zone! };
  return isPath(text)
    ? { client: nameProgram(text), program: text }
    : { client: oneOf(libraryNames)(text, '--client') };
}

/** Results have the name of the library, so its clients share one producer and one consumer. */
function findTasks(
  same: readonly (TeamClient & { choice: ClientChoice })[],
): Pick<Application, 'writes' | 'reads'> {
  const library = findLibrary(same[0]!.choice)!;
  const [writes, reads] = clientRoles.map((role) => {
    const own = same.filter((each) => hasRole(each, role));
    if (new Set(own.map(({ config }) => config)).size > 1)
      throw new UsageError(
        `${library.name} is listed twice as a ${role} with different files, but a run has one ${role} for each library; test the second one in another run`,
      );
    if (own.some((each) => each.role) && !library[role === 'producer' ? 'write' : 'read'])
      throw new UsageError(`${library.name} cannot be a ${role}; choose a library from "list clients"`);
    return own.length > 0;
  });
  return { ...(!writes && { writes: false }), ...(!reads && { reads: false }) };
}

/** The library that every command assumes without `--client`. */
export function chooseLibrary(file: ClientFile | undefined, say: Say): string {
  if (file?.library?.name !== 'librdkafka') return 'java';
  say(
    `the client settings are for librdkafka, because the Java client has no ${file.library.sign}; choose another library with --client`,
  );
  return librdkafka.name;
}

const listNotChecked = (names: readonly string[], reason: string): Gap[] =>
  names.length === 0 ? [] : [{ subject: names.join(', '), reason }];

/** Keeps the names in a file for librdkafka from being translated as if they were Java's. */
function markHomonyms({ settings, library }: ClientFile, selected: readonly ClientLibrary[]): ClientSettings {
  const isOfLibrdkafka =
    library === undefined ? selected.every((each) => each === librdkafka) : library.name === 'librdkafka';
  const isAnyTranslating = selected.some(({ javaVersion, isProgram }) => !javaVersion && !isProgram);
  // With the request timeouts of both libraries, one file serves both, and nothing needs translating.
  const isShared =
    selected.some(({ javaVersion }) => javaVersion) &&
    Object.keys(settings).some((name) => name.endsWith('socket.timeout.ms'));
  if (!isOfLibrdkafka || !isAnyTranslating || isShared) return settings;
  return Object.fromEntries(
    Object.entries(settings).map(([written, value]) => {
      const name = written.replace(/^(producer|consumer)\./, '');
      return [
        librdkafka.homonyms!.includes(name) ? written.replace(name, librdkafkaPrefix + name) : written,
        value,
      ];
    }),
  );
}

function splitSettings(settings: ClientSettings): {
  ofProducers: Partial<Pick<Application, 'acks' | 'idempotent'>>;
  clientSettings: ClientSettings;
} {
  const {
    acks: commonAcks,
    'producer.acks': acks = commonAcks,
    'enable.idempotence': commonIdempotence,
    'producer.enable.idempotence': idempotence = commonIdempotence,
    ...clientSettings
  } = settings;
  const retries = clientSettings['producer.retries'] ?? clientSettings.retries;
  const ofProducers = {
    // Without retries, the Java client silently turns idempotence off.
    ...(retries === '0' && { idempotent: false }),
    ...(acks !== undefined && { acks: oneOf(['all', '1', '0'])(acks.replace('-1', 'all'), 'acks') }),
    ...(idempotence !== undefined && { idempotent: /^true$/i.test(idempotence) }),
  };
  return { ofProducers, clientSettings };
}

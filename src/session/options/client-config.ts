/** `--client-config`: gives the client libraries of a run the team's producer and consumer settings. */

import type { Gap } from '../../base/gap.ts';
import type { Say } from '../../base/say.ts';
import { type ClientFile, otherClientsReason, readClientFile } from '../../kafka/access/client-settings.ts';
import { describeIgnored, formatSettingName } from '../../kafka/clients/ignored-settings.ts';
import { findLibrary, listInstalledLibraries } from '../../kafka/clients/index.ts';
import type { ClientLibrary, ClientSettings } from '../../kafka/clients/library.ts';
import { librdkafkaPrefix } from '../../kafka/clients/library-settings.ts';
import { librdkafka } from '../../kafka/clients/librdkafka.ts';
import { programLibrary } from '../../kafka/clients/program.ts';
import {
  type Application,
  listIgnoredSettings,
  listLibraries,
  type Workload,
} from '../../runner/experiment/workload.ts';
import { oneOf } from './values.ts';

export interface TeamClients {
  /** The value of `--client`, or else the library of the file. */
  client: string | undefined;
  /** Gives the settings of the file to a workload that already has its applications. */
  configure(workload: Workload): Workload;
  notChecked: Gap[];
}

/** @throws UsageError if the file has no client settings */
export function readTeamClients(
  flags: { client?: string | undefined; clientConfig?: string | undefined },
  say: Say = () => {},
): TeamClients {
  const { clientConfig: path } = flags;
  if (path === undefined) return { client: flags.client, configure: (workload) => workload, notChecked: [] };
  const file = readClientFile(path, say);
  const client = flags.client ?? chooseLibrary(file, say);
  const libraries = listSelected(client);
  const { ofProducers, clientSettings } = splitSettings(markHomonyms(file, libraries));

  const ofFile = listNotChecked(
    file.applicationOnly,
    'the test clients do not use the ids, racks and classes of your service',
  );
  for (const { subject, reason } of ofFile) say(`not checked: ${subject}, because ${reason}`);
  const ofLibraries = listIgnoredSettings(libraries, { clientSettings }).map(({ client, names, reason }) => ({
    subject: `${names.map(formatSettingName).join(', ')} with ${client}`,
    reason,
  }));
  const reported = new Set<string>();
  return {
    client,
    notChecked: [
      ...ofFile,
      ...listNotChecked(file.otherClients, otherClientsReason),
      ...file.unread,
      ...ofLibraries,
    ],
    configure(workload) {
      for (const line of listIgnoredSettings(listLibraries(workload), { clientSettings }).map(
        describeIgnored,
      )) {
        if (!reported.has(line)) say(`${path}: ${line}`);
        reported.add(line);
      }
      return {
        ...workload,
        applications: workload.applications.map((application) => ({ ...application, ...ofProducers })),
        clientSettings: { ...clientSettings, ...workload.clientSettings },
      };
    },
  };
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

const listSelected = (client: string): ClientLibrary[] =>
  client === 'all'
    ? listInstalledLibraries()
    : client
        .split(',')
        .map((name) => findLibrary({ client: name.replace(/@\w+$/, '') }) ?? programLibrary(name, name));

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

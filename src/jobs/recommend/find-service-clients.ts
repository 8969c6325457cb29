import type { Say } from '../../base/say.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { findServiceFacts } from '../../judge/extensions/installed.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { readResults } from '../../judge/storage/read-results.ts';
import { unlessDamaged } from '../../judge/storage/stored-file.ts';
import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import { identifyLibraries } from '../../model/cluster/libraries/index.ts';
import type { ServiceClient } from '../../model/cluster/libraries/service-client.ts';
import { listNewestResults } from '../../session/last-failed.ts';

type ClientSettings = ReturnType<typeof splitByRole>;

/** @param settings the team's current ones. If a timeout differs, the run's timeouts are left out */
export function findServiceClients(
  command: string,
  settings: ClientSettings,
  since: string | undefined,
  say: Say,
): ServiceClient[] | undefined {
  const isOfService = ({ workload: { service, serviceHealth } }: Run): boolean =>
    [service?.command, serviceHealth?.command].includes(maskText(command)) ||
    command.split(/, */).some((name) => name === service?.composeService);
  for (const folder of listNewestResults(since)) {
    const { results = [] } =
      unlessDamaged(
        () => readResults(folder, 'not run'),
        () => {},
      ) ?? {};
    const runs = results.flatMap(({ run }) => (run && isOfService(run) ? run : []));
    const clients = runs.flatMap(listClients);
    if (clients.length === 0) continue;
    const names = identifyLibraries(clients).map(({ name }) => name);
    say(`according to ${folder}, your service uses ${names.join(' and ') || 'a library that sends no name'}`);
    if (runs.some((run) => hasTimeouts(run, settings))) return clients;
    const isProtocolWritten = 'group.protocol' in settings.consumer;
    return clients.map(({ clientId, software, version, groupProtocol }) => ({
      ...{ clientId, software, version },
      ...(groupProtocol && !isProtocolWritten && { groupProtocol }),
    }));
  }
  say(`no run in ${since ?? 'results/'} shows the client library of your service`);
  return undefined;
}

const listClients = (run: Run): ServiceClient[] =>
  findServiceFacts(run)?.clients ??
  (run.serviceSoftware ?? []).map((software) => ({ clientId: '', software }));

function hasTimeouts({ workload, setup }: Run, settings: ClientSettings): boolean {
  const ofRun = splitByRole(workload.clientSettings, setup?.settings ?? {});
  return (['producer', 'consumer'] as const).every((role) =>
    Object.entries(settings[role]).every(
      ([name, value]) => !/timeout|ms$|^group\.protocol$/i.test(name) || ofRun[role][name] === value,
    ),
  );
}

import type { DelayEvidence, Timeouts } from '../../model/history/measures/delays/evidence.ts';
import { explainDelay } from '../../model/history/measures/delays/explain.ts';
import type { ClientOutages, TimeoutsByClient } from '../../model/history/measures/delays/outage.ts';
import type { Delay } from '../../model/history/measures/delays/schema.ts';
import { groupOfRun } from '../../model/history/measures/workload.ts';
import type { Run } from '../formats/run-json.ts';

type Measured = Pick<Run, 'produce' | 'consume' | 'serviceHealth' | 'groups' | 'clients'>;

/** Explains the outages of all clients of a run that lasted longer than those of the cluster. */
export function explainDelays(
  { produce, consume, serviceHealth, groups, clients }: Measured,
  timeouts: TimeoutsByClient,
  evidence: DelayEvidence,
): Delay[] {
  const ofLibrary = (client: string, does: 'writes' | 'reads', felt: Run['produce']): ClientOutages => ({
    client,
    does,
    felt,
    cluster: does === 'writes' ? produce : (consume ?? produce),
    isOwn: client === 'kafkajs' && does === 'reads' ? isGroupOfRun : isOwnedBy(client),
    timeouts: timeouts[client]?.[does] ?? {},
    names: timeouts[client]?.names ?? {},
    logsTimeouts: timeouts[client]?.areLogged ?? false,
  });
  const ofHealthCheck = (felt: Run['produce']): ClientOutages => ({
    client: 'app',
    does: 'serves',
    felt,
    cluster: produce,
    isOwn: (name) => !name.startsWith('kafka-chaos'),
    timeouts: Object.assign({}, ...evidence.foreign.values()) as Timeouts,
    names: evidence.names,
    logsTimeouts: false,
  });
  return [
    ...(serviceHealth === null ? [] : [ofHealthCheck(serviceHealth)]),
    ...Object.entries(clients).map(([client, { produce: felt }]) => ofLibrary(client, 'writes', felt)),
    ...Object.entries(groups).map(([client, felt]) => ofLibrary(client, 'reads', felt)),
  ].flatMap((each) => explainDelay(each, evidence) ?? []);
}

const isGroupOfRun = (name: string) => withoutNumber(name) === groupOfRun;

/** Client ids and groups of an application are named after its library. */
const isOwnedBy = (client: string) => (name: string) =>
  withoutNumber(name).replace(/^kafka-chaos-/, '') === client;

const withoutNumber = (name: string) => name.replace(/-\d+$/, '');

import { checkers } from '../../model/history/checkers/index.ts';
import { addInOrder, type Entries } from '../../model/history/in-order.ts';
import { measureAvailability } from '../../model/history/measures/availability.ts';
import { measureClient, measureWrites } from '../../model/history/measures/client.ts';
import { countRedeliveries, measureConsumption } from '../../model/history/measures/consumer.ts';
import { collectDelayEvidence } from '../../model/history/measures/delays/evidence.ts';
import { measureControllers } from '../../model/history/measures/elections.ts';
import { measureErrorDurations } from '../../model/history/measures/error-durations.ts';
import { measureFaultRecoveries } from '../../model/history/measures/fault-recoveries.ts';
import { trackInjection } from '../../model/history/measures/faults.ts';
import { combineFolds, combineNamed, type Fold, mapResult } from '../../model/history/measures/fold.ts';
import { measureParts } from '../../model/history/measures/index.ts';
import { measureLag } from '../../model/history/measures/lag.ts';
import { countOperations } from '../../model/history/measures/outcomes.ts';
import type { NamedNode } from '../../model/history/measures/recovery.ts';
import { collectRemarks } from '../../model/history/measures/run-events.ts';
import { measureProcessorLoad, stalls } from '../../model/history/measures/stalls.ts';
import { ceilMs, floorMs, getCompletedNs } from '../../model/history/measures/time.ts';
import { measureUnpartitioned } from '../../model/history/measures/unpartitioned.ts';
import { ignoreWarmUp } from '../../model/history/measures/warm-up.ts';
import { measureWholeCluster } from '../../model/history/measures/whole-cluster/index.ts';
import { type Availability, findNoise, getThresholdNs } from '../../model/history/measures/windows.ts';
import {
  filterReads,
  filterWorkload,
  ignoreTopicQueries,
  probeWorkload,
  zoneWorkloads,
} from '../../model/history/measures/workload.ts';
import { createWriteLedger } from '../../model/history/write-ledger.ts';
import type { MeasureContext } from '../extensions/context.ts';
import { measureFeatures } from '../extensions/installed.ts';
import type { MeasureOptions } from '../extensions/measure-options.ts';
import { explainDelays } from './client-delays.ts';
import { findFullIsrMs } from './strain.ts';

/**
 * Measures a history, and checks its records.
 * @param beside gets the same entries, so that the history is read only once
 * @returns the parts of run.json that follow from it, and whether it is complete
 */
export async function measureHistory(entries: Entries, options: MeasureOptions, beside?: Fold<unknown>) {
  const {
    intervalMs,
    readableEveryMs = intervalMs,
    partitions = [],
    consumer = true,
    timeouts = {},
  } = options;
  const { nodes = namedBrokers(options.brokerIds ?? {}) } = options;
  const ledger = createWriteLedger();
  const admin = measureUnpartitioned('administer', options.administerEveryMs);
  const lag = measureLag({ thresholdNs: getThresholdNs(readableEveryMs) });
  const machineStalls = stalls();
  const measures = ignoreWarmUp(
    combineFolds({
      // Only writes of the probe measure the cluster. The consumer reads the records of all clients.
      probe: measureWrites(
        { name: probeWorkload, intervalMs, partitions, nodes },
        consumer ? lag.result : undefined,
      ),
      errorDurationsMs: filterWorkload(probeWorkload, measureErrorDurations(intervalMs)),
      reads: measureReads(undefined, readableEveryMs, partitions),
      consumption: measureConsumption({ intervalMs: readableEveryMs, partitions }),
      silence: measureConsumption({ intervalMs: readableEveryMs, partitions, includesWriteOutage: true }),
      redelivered: countRedeliveries(ledger),
      lag,
      admin,
      newClients: measureUnpartitioned('connect', options.newClientsEveryMs),
      controllers: ignoreTopicQueries(
        measureControllers({ administration: () => admin.result()?.partitions[0] }),
      ),
      parts: measureParts(),
      faultRecoveries: measureFaultRecoveries(nodes),
      delayEvidence: collectDelayEvidence(),
      remarks: collectRemarks(),
      injection: trackInjection(),
      stalls: machineStalls,
      processors: measureProcessorLoad(),
    }),
  );
  // Acknowledged records of the warm-up must not get lost either.
  const writes = countOperations('produce');
  const checks = Object.entries(checkers).map(([finding, create]) => ({ finding, checker: create(ledger) }));
  const context = { ...options, partitions, nodes, readableEveryMs, ledger };
  const others = combineFolds({ features: measureFeatures(context), zones: measureZones(context) });
  const wholeCluster = measureWholeCluster(nodes);
  const folds = [writes, wholeCluster, ...checks.map(({ checker }) => checker), others, measures];

  let lastNs = 0;
  await addInOrder(entries, {
    add(entry) {
      lastNs = Math.max(lastNs, getCompletedNs(entry));
      if (entry.type === 'operation') ledger.add(entry);
      for (const each of folds) each.add(entry);
      beside?.add(entry);
    },
  });

  const measured = measures.result();
  const { probe, reads, redelivered } = measured;
  const ofCluster = {
    produce: probe.produce,
    // Older histories have no fetches.
    consume: isMeasured(reads) ? reads : null,
    admin: measured.admin,
    newClients: measured.newClients,
  };
  const { beganNs } = measured.injection;
  const firstFaultMs = beganNs === undefined ? null : floorMs(beganNs);
  const { troubles, notes, healed, isComplete } = measured.remarks;
  const results = checks.map(({ finding, checker }) => ({ finding, verdict: checker.result() }));
  const unread = results.find(({ finding }) => finding === 'undelivered')!.verdict.count;
  const stop = consumer && unread ? findStopOfKafkajs(measured.consumption, notes, options) : undefined;
  const hasGroup = consumer && stop === undefined;
  const withoutSubject = [
    ...(hasGroup ? [] : ['undelivered']),
    ...(consumer ? [] : ['abortedReads', 'vanished']),
    ...(measured.parts.transactions === null ? ['tornTransactions'] : []),
  ];
  const checked = results.filter(({ finding }) => !withoutSubject.includes(finding));
  const counts = Object.fromEntries(checked.map(({ finding, verdict }) => [finding, verdict.count]));
  const { undelivered = null, skipped = null } = counts;
  const kafkajs = {
    ...measured.consumption,
    silence: measured.silence,
    safety: { undelivered, skipped, redelivered },
  };
  const { zones, features } = others.result();
  const felt = { ...ofCluster, ...features, groups: { ...(hasGroup && { kafkajs }), ...features.groups } };
  return {
    isComplete,
    durationMs: ceilMs(lastNs),
    ...measured.parts,
    ...(options.hasWholeCluster && { wholeCluster: wholeCluster.result() }),
    ...felt,
    zones,
    delays: explainDelays(felt, timeouts, measured.delayEvidence),
    errors: probe.errors,
    errorDurationsMs: measured.errorDurationsMs,
    latencyMs: probe.latencyMs,
    recovery: { ...probe.recovery, fullIsrMs: findFullIsrMs(features, probe.recovery.fullIsrMs) },
    ...(measured.faultRecoveries && { faultRecoveries: measured.faultRecoveries }),
    controllers: measured.controllers,
    safety: {
      acknowledged: writes.result().ok,
      redelivered: consumer ? redelivered : null,
      ...({ undelivered: null, ...counts } as Record<keyof typeof checkers, number | null>),
    },
    verdicts: checked.map(({ verdict }) => verdict),
    healed,
    harness: {
      troubles,
      notes: stop === undefined ? notes : [...notes, stop],
      stalls: measured.stalls,
      processors: measured.processors,
      // The user's application may pause by itself.
      noiseBeforeFault: Object.values(ofCluster).flatMap((each) =>
        each === null ? [] : findNoise(each, firstFaultMs, machineStalls),
      ),
    },
  };
}

type Note = ReturnType<ReturnType<typeof collectRemarks>['result']>['notes'][number];

/**
 * A defect of a client library that the team did not choose is not Kafka's failure.
 * @returns a note if the group of the run stopped for good, and no other reader did
 */
function findStopOfKafkajs(
  { partitions }: Availability,
  notes: readonly Note[],
  { applications = [] }: MeasureOptions,
): Note | undefined {
  const stop = partitions.flatMap(({ windows }) => windows).find(({ ongoing }) => ongoing);
  const isChosen = applications.some(({ client }) => client === 'kafkajs');
  if (stop === undefined || isChosen || notes.some((each) => each.confirmsUndelivered)) return undefined;
  const what =
    'the built-in kafkajs consumer stopped reading records that another client could read, so its group is not measured';
  return { atMs: stop.fromMs, what, qualifiesFault: true };
}

function measureZones({ zones, partitions, nodes, ledger }: MeasureContext) {
  const measureZone = (zone: string, intervalMs: number) => {
    const writer = measureClient({ name: zoneWorkloads(zone).writer, intervalMs, partitions, nodes }, ledger);
    const consume = ignoreWarmUp(measureReads(zone, intervalMs, partitions));
    return mapResult(combineFolds({ writer, consume }), ({ writer, consume }) => ({ ...writer, consume }));
  };
  return combineNamed(zones?.names.map((zone) => [zone, measureZone(zone, zones.intervalMs)]) ?? []);
}

/** Reads of the probe in a zone, or those outside of all zones. */
const measureReads = (zone: string | undefined, intervalMs: number, partitions: readonly number[]) =>
  filterReads(zone, measureAvailability({ kind: 'fetch', intervalMs, partitions }));

function namedBrokers(ids: Readonly<Record<string, number>>): NamedNode[] {
  // Only combined nodes have this name.
  const rolesOf = (name: string) => (name.startsWith('node-') ? ['broker', 'controller'] : ['broker']);
  return Object.entries(ids).map(([name, id]) => ({ name, id, roles: rolesOf(name) }));
}

const isMeasured = ({ ok, fail, unknown, notSent }: Availability) => ok + fail + unknown + notSent > 0;

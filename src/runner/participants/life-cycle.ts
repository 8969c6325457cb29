/** Takes all participants of a run through their life cycle together. */

import { allSettledOrThrow } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import type { RunFacts } from '../../judge/formats/run-facts.ts';
import type { Driver } from '../../model/cluster/driver.ts';
import { missedService, missesService } from '../experiment/service-reach.ts';
import type { Workload } from '../experiment/workload.ts';
import type { Scene } from '../loop/scene.ts';
import { hasService, listDeclarations, participantKinds } from './index.ts';
import type { Join, Participant, ParticipantKind } from './participant.ts';
import { startClients } from './start-clients.ts';

export type Participants = Awaited<ReturnType<typeof prepareParticipants>>;

/** @param cleanUp gets each participant when it joins */
export async function prepareParticipants(
  workload: Workload,
  say: Say,
  driver: Driver,
  cleanUp: AsyncDisposableStack,
) {
  const prepared = new Map<ParticipantKind, unknown>();
  for (const kind of participantKinds) prepared.set(kind, await kind.prepare?.(workload, say, driver));
  const joined: Participant[] = [];
  const join: Join = (participant) => void joined.push(cleanUp.use(participant));

  return {
    /**
     * @param meanwhile runs beside the start of the probe.
     * @returns the probe, its consumer group, and the result of `meanwhile`
     */
    async start<Result>(scene: Scene, meanwhile: () => Promise<Result>) {
      const startInTurn = async (when: ParticipantKind['starts']) => {
        for (const kind of participantKinds)
          if (kind.starts === when) await kind.start(scene, join, prepared.get(kind));
      };
      const startProbeAndOthers = async () => {
        const clients = await startClients(scene, join);
        await startInTurn(undefined);
        // A run says nothing about a service that none of its faults can reach.
        if (hasService(scene.experiment) && missesService(scene.experiment.method))
          scene.emit({ kind: 'trouble', what: missedService });
        return clients;
      };
      const first = startInTurn('before-probe');
      // The slow probe of a light workload needs no idle machine to start. A health check needs its service.
      const needsIdleMachine = listDeclarations(scene.experiment).some(
        (each) => each.busy || each.hasHealthCheck,
      );
      if (!workload.isLight || needsIdleMachine) await first;
      const [clients, , result] = await allSettledOrThrow([
        startProbeAndOthers(),
        startInTurn('beside-probe'),
        first.then(meanwhile),
      ] as const);
      return [clients, result] as const;
    },
    getControls: (): Participant['controls'] =>
      Object.assign({}, ...joined.map((each) => each.controls), {
        clientGroups: joined.flatMap((each) => each.controls?.clientGroups ?? []),
      }),
    addFacts(facts: RunFacts) {
      for (const each of joined) each.addFacts?.(facts);
    },
    async prepareForFault() {
      for (const each of joined) await each.prepareForFault?.();
    },
    setIdle(isIdle: boolean) {
      for (const each of joined) each.setIdle?.(isIdle);
    },
    areServed: () => joined.every((each) => each.isServed?.() ?? true),
    checkRecovery() {
      for (const each of joined) each.checkRecovery?.();
    },
    async collect() {
      for (const each of joined) await each.collect?.();
    },
    stopWriting: () => Promise.all(joined.map((each) => each.stopWriting?.())),
    async catchUp() {
      for (const each of joined) await each.catchUp?.();
    },
    haveFinishedReading: (offsets: ReadonlyMap<number, number>) =>
      joined.every((each) => each.hasFinishedReading?.(offsets) ?? true),
    async explainUnread(offsets: ReadonlyMap<number, number>) {
      for (const each of joined) await each.explainUnread?.(offsets);
    },
    stopReading: () => Promise.all(joined.map((each) => each.stopReading?.())),
  };
}

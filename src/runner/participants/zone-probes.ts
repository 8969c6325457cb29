import { allSettledOrThrow } from '../../base/promises.ts';
import { probesAt, zoneIntervalMs } from '../../kafka/workloads/probes.ts';
import { zoneWorkloads } from '../../model/history/measures/workload.ts';
import { asWriter, type ParticipantKind } from './participant.ts';
import { describeProbe, findBrokerIn } from './targets.ts';

/** A probe in each zone that can have clients. */
export const zoneProbes: ParticipantKind = {
  async start(scene, join) {
    if (scene.experiment.workload.isLight) return;
    const { cluster, clock } = scene;
    const starting = Array.from(cluster.zones ?? [], async ([zone, access]) => {
      const names = zoneWorkloads(zone);
      const inZone = { access, brokerAt: findBrokerIn(cluster, access), intervalMs: zoneIntervalMs };
      const probes = probesAt(clock, { ...describeProbe(scene), ...inZone });
      join(asWriter(await probes.startWriter(names.writer)));
      join(asWriter(await probes.startReader(names.reader)));
    });
    await allSettledOrThrow(starting);
  },
};

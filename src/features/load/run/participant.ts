import { sum } from 'd3-array';
import { java } from '../../../kafka/clients/java.ts';
import type { ClientRole } from '../../../kafka/clients/library.ts';
import { readTimeouts } from '../../../kafka/clients/library-settings.ts';
import type { Settings } from '../../../model/cluster/settings.ts';
import { findNodes } from '../../../model/cluster/topology.ts';
import type { Experiment } from '../../../runner/experiment/experiment.ts';
import { describeTopic } from '../../../runner/experiment/topic.ts';
import { listLibraries, mergeClientSettings, type Workload } from '../../../runner/experiment/workload.ts';
import { allSteps, listFaultNeeds } from '../../../runner/method.ts';
import type { ParticipantKind } from '../../../runner/participants/participant.ts';
import { comparedMs } from '../measure/phase.ts';
import { defaultTimeoutMs } from './leader-client.ts';
import { startLoad } from './load.ts';
import { describeLoad, expectOfLoad, explainOverCapacity, toShape } from './options.ts';

export const load: ParticipantKind = {
  order: -3,
  measures: { part: 'load', addedBy: '--load' },
  declare: ({ workload: { load }, method, expectations }) =>
    load && {
      describe: () => describeLoad(load),
      expectations: expectOfLoad(expectations),
      // A catch-up over a limited network takes most of a run.
      extraMs: load.capacity === undefined ? 0 : 85_000,
      leaves: 'anything',
      needs: [
        ...(load.capacity === undefined ? [] : ['capacity' as const]),
        ...(load.image === undefined ? [] : ['loadPods' as const]),
      ],
      busy: { comparedMs, settle: (atMostMs) => ({ do: 'await-load', atMostMs, electPreferred: true }) },
      refusals: {
        attached: load.replicationThrottle !== undefined && 'it sets a replication throttle on all brokers',
      },
      explainUnfit: (brokers, replicationFactor) =>
        listFaultNeeds(method).includes('disks')
          ? 'it fills a small disk, which has no room for a load; remove --load'
          : explainOverCapacity(load, brokers, replicationFactor),
    },
  // The probe has to find its interval in a cluster that is already busy.
  starts: 'before-probe',
  async start(scene, join) {
    const { experiment, settings, cluster, report } = scene;
    const wanted = experiment.workload.load;
    if (wanted === undefined) return;
    const { replicationFactor, config: topicConfig } = describeTopic(experiment.topic, settings);
    const brokers = findNodes(cluster.topology, 'broker').filter(cluster.isMember).length;
    const shape = toShape(wanted, brokers, replicationFactor);
    const running = await startLoad(
      { ...scene, progress: report.progress },
      {
        shape,
        topicConfig,
        image: wanted.image,
        requestTimeoutsMs: findRequestTimeouts(experiment.workload, settings),
        expectedMs: estimateDurationMs(experiment),
      },
    );
    join({
      controls: { load: running, busyTopic: running.topic },
      async collect() {
        report.progress('waiting until everything has caught up with the load');
        await running.waitUntilCaughtUp(experiment.healAtMostMs, experiment.recoveryMs);
      },
      stopWriting: async () => await running[Symbol.asyncDispose](),
      [Symbol.asyncDispose]: running[Symbol.asyncDispose],
    });
  },
};

/**
 * Objectives apply to the load too, so it must not wait longer for a silent broker than the team's clients
 * do.
 */
export function findRequestTimeouts(workload: Workload, settings: Settings): Record<ClientRole, number> {
  const find = (role: ClientRole): number => {
    const applications = workload.applications.filter(
      (each) => (role === 'producer' ? each.writes : each.reads) ?? true,
    );
    const [library = java] = listLibraries({ applications });
    const changed = mergeClientSettings(workload, settings, library.name)[role];
    return Math.min(defaultTimeoutMs, readTimeouts(library, role, changed)['request.timeout.ms'] || Infinity);
  };
  return { producer: find('producer'), consumer: find('consumer') };
}

/** For the warm-up, the outages and the recovery of most experiments. */
const usualMs = 120_000;

function estimateDurationMs({ steadyMs, recoveryMs, method }: Experiment): number {
  const waitsMs = sum(allSteps(method), (step) => (step.do === 'wait' ? step.durationMs : 0));
  return usualMs + steadyMs + waitsMs + recoveryMs;
}

/** Freezes Kafka in a pod. The freeze lasts only as long as this process, and the program that holds it. */

import type { RemoteProgram } from '../../../base/remote-program.ts';
import type { Pausing } from '../../../model/cluster/abilities/processes.ts';
import type { Node } from '../../../model/cluster/topology.ts';
import { guardProgram, type PodContext } from './pod-context.ts';
import { formatScript, runScript } from './scripts.ts';

export interface PodPausing extends Pausing {
  isPaused(node: Node): boolean;
}

export function controlPodPausing(context: PodContext): PodPausing {
  const { kubectl, helpers, limits, places } = context;
  const freezes = new Map<string, RemoteProgram>();
  return {
    isPaused: ({ name }) => freezes.get(name)?.hasEnded() === false,
    async pause({ name }) {
      const place = places.get(name)!;
      const program = limits.firstProcesses.has(place.name)
        ? await helpers.start(place, 'process', ['freeze', '1'])
        : kubectl.execute(place.name, place.container, formatScript('freeze'));
      await program.readFirstLine();
      freezes.set(name, guardProgram(context, place, program, 'the pause'));
    },
    async resume({ name }) {
      const place = places.get(name)!;
      const program = freezes.get(name);
      freezes.delete(name);
      if (program?.hasEnded() === false) return await program.end();
      // The script of a killed run may still be waiting for its heartbeat. This fails if Kafka is not
      // running, which needs no signal.
      await runScript(kubectl, place, 'resume').catch(() => {});
    },
  };
}

import { z } from 'zod';
import { applyDamage } from '../../../faults/damage.ts';
import { defineFault } from '../../../faults/fault.ts';
import { hasStandby } from '../../../model/cluster/topology.ts';

/** Kills MirrorMaker, like a crash or the loss of its machine: it saves neither its position nor offsets. */
export const killMirror = defineFault({
  kind: 'kill-mirror',
  summary: 'kills MirrorMaker with SIGKILL; healed by starting it again',
  target: 'cluster',
  needs: [],
  parameters: z.strictObject({}),
  validateTopology: (topology) => (hasStandby(topology) ? undefined : 'there is no standby cluster'),
  inject({ mirror, signal }) {
    const { mirrorMaker: process, reportCrash, followNextRecord } = mirror!;
    const pid = process.pid();
    let wasRunning = false;
    let copiesAgain = () => false;
    return applyDamage(signal, {
      effect: 'MirrorMaker was killed',
      async apply() {
        wasRunning = await process.end('SIGKILL');
        reportCrash();
      },
      proveEffect: async () => (wasRunning ? { pid } : undefined),
      async undo() {
        // Earlier records can still arrive from the dead process.
        copiesAgain = followNextRecord();
        process.start();
      },
      proveHealed: async () => (copiesAgain() ? { pid: process.pid(), 'copies again': true } : undefined),
    });
  },
});

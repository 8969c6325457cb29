import { waitUntil } from '../../../base/promises.ts';
import { addInstance } from './added-instance.ts';
import { maxRate } from './inputs.ts';
import { sendOddInput } from './odd-inputs.ts';
import { getIdleMs, type RunState } from './run-state.ts';
import type { ServiceControl, TopicChanges } from './service-control.ts';
import { hasOutput, untilDelivered, untilDrained, untilFlowing } from './warm-up.ts';

/** What faults and steps can do with a running service. */
export function controlService(state: RunState, topics: TopicChanges): ServiceControl {
  const { currentRun, started, inputs, progress, wire, began, read, hasApiOrCommandInput } = state.service;
  const { group, output, nextTopic, rate, startMs, hasOtherClients, otherReader } = state.service;
  const { store, changeAddress, backends, wipeVolumes } = state.service.runtime ?? {};
  const { mayNeedDisk } = state.service.options;
  const { emit } = currentRun;
  return {
    ...{ group, output, nextTopic, store, rate, startMs, hasOtherClients, topics },
    ...{ changeAddress, backends, wipeVolumes, mayNeedDisk, otherReader },
    input: read.map(({ name }) => name),
    ...(began.chain && {
      isInChain: true,
      isTransactional: wire.seen.clients.values().some(({ transactionMs }) => transactionMs),
    }),
    instances: started?.instances ?? [],
    ...(hasApiOrCommandInput && { countAccepted: () => progress.listAcknowledged().length }),
    listMembersBeforeFault: () => state.membersBeforeFault,
    canSignal: async (instance) => (await started?.canSignal(instance)) ?? false,
    join: async (instance) => await started?.join(instance),
    addInstance: () => addInstance(state),
    getBatchMs: () => state.batchMs,
    isIdle: inputs.isPaused,
    skipSteps: () => emit({ kind: 'steps-skipped' }),
    untilFlowing: (atMostMs) => untilFlowing(state.service, atMostMs),
    async untilFlowingOrEnded(atMostMs) {
      const first = progress.next();
      const hasEnded = (): boolean => currentRun.getProgress().interruptions.length > 0;
      const isDecided = async (): Promise<boolean> => hasEnded() || progress.listBehind(first).length === 0;
      await waitUntil(isDecided, { atMostMs, pollMs: 250, signal: currentRun.signal });
      return hasEnded();
    },
    hasOutput: (atMostMs) => hasOutput(state.service, atMostMs),
    untilDelivered: (atMostMs) => untilDelivered(state.service, atMostMs),
    async scaleInputs(factor) {
      emit({ kind: 'inputs-scaled', factor });
      if (factor > 0) return inputs.write('judged', Math.min(maxRate, factor * rate));
      await inputs.pause();
      await untilDrained(state.service, state.firstJudged, getIdleMs(state.service) + 2 * state.batchMs);
    },
    sendOddInput(oddity) {
      if (oddity !== 'repeated') state.invalidAtMs = performance.now();
      return sendOddInput(oddity, state.service);
    },
  };
}

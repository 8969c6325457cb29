/** What faults and steps can do with a running service. */
import type { ServiceControl, TopicChanges } from '../../../model/cluster/service-control.ts';
import { maxRate } from './inputs.ts';
import { sendOddInput } from './odd-inputs.ts';
import { getIdleMs, type RunState } from './run-state.ts';
import { hasOutput, untilDelivered, untilDrained, untilFlowing } from './warm-up.ts';

export function controlService(state: RunState, topics: TopicChanges): ServiceControl {
  const { currentRun, started, inputs, progress, wire, began, read, hasApiOrCommandInput } = state.service;
  const { group, output, nextTopic, store, rate, startMs, changeAddress, dependencies, hasOtherClients } =
    state.service;
  const { emit } = currentRun;
  return {
    ...{
      group,
      output,
      nextTopic,
      store,
      rate,
      startMs,
      changeAddress,
      dependencies,
      hasOtherClients,
      topics,
    },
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
    untilFlowing: (atMostMs) => untilFlowing(state.service, atMostMs),
    hasOutput: (atMostMs) => hasOutput(state.service, atMostMs),
    untilDelivered: (atMostMs) => untilDelivered(state.service, atMostMs),
    async scaleInputs(factor) {
      emit({ kind: 'inputs-scaled', factor });
      if (factor > 0) return inputs.write('judged', Math.min(maxRate, factor * rate));
      await inputs.pause();
      await untilDrained(state.service, state.firstJudged, getIdleMs(state.service));
    },
    sendOddInput(oddity) {
      if (oddity === 'invalid') state.invalidAtMs = performance.now();
      return sendOddInput(oddity, state.service.read[0], { ...state.service, emit });
    },
  };
}

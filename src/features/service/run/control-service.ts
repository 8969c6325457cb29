import { waitUntil } from '../../../base/promises.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { removeMembers, sendToCoordinator } from '../../../kafka/requests/group-offsets.ts';
import type { GroupMember } from '../../../model/cluster/group-member.ts';
import { maxRate } from './inputs.ts';
import { sendOddInput } from './odd-inputs.ts';
import { getIdleMs, type RunState } from './run-state.ts';
import { type AddedInstance, graceMs, type ServiceControl, type TopicChanges } from './service-control.ts';
import { hasOutput, untilDelivered, untilDrained, untilFlowing } from './warm-up.ts';

export function controlService(state: RunState, topics: TopicChanges): ServiceControl {
  const { currentRun, started, inputs, pending, wire, began, read, hasApiOrCommandInput } = state.service;
  const { group, output, nextTopic, rate, startMs, hasOtherClients, otherReader } = state.service;
  const { store, changeAddress, backends, wipeVolumes } = state.service.runtime ?? {};
  const { mayNeedDisk } = state.service.options;
  const { emit } = currentRun;
  return {
    group,
    output,
    nextTopic,
    store,
    rate,
    startMs,
    hasOtherClients,
    topics,
    changeAddress,
    backends,
    wipeVolumes,
    mayNeedDisk,
    otherReader,
    input: read.map(({ name }) => name),
    ...(began.chain && {
      isInChain: true,
      isTransactional: wire.seen.clients.values().some(({ transactionMs }) => transactionMs),
    }),
    instances: started?.instances ?? [],
    ...(hasApiOrCommandInput && { countAccepted: () => pending.listAcknowledged().length }),
    listMembersBeforeFault: () => state.membersBeforeFault,
    canSignal: async (instance) => (await started?.canSignal(instance)) ?? false,
    join: async (instance) => await started?.join(instance),
    addInstance: () => addInstance(state),
    getBatchMs: () => state.batchMs,
    isIdle: inputs.isPaused,
    skipSteps: () => emit({ kind: 'steps-skipped' }),
    untilFlowing: (atMostMs) => untilFlowing(state.service, atMostMs),
    async untilFlowingOrEnded(atMostMs) {
      const first = pending.next();
      const hasEnded = (): boolean => currentRun.getProgress().interruptions.length > 0;
      const isDecided = async (): Promise<boolean> => hasEnded() || pending.listBehind(first).length === 0;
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

/** Beside the start itself: several heartbeat intervals, for the two rounds of a cooperative rebalance. */
const joinWithinMs = 20_000;

/** Starts a further instance of a service for a while, or finds out why it cannot share the work. */
async function addInstance(state: RunState): Promise<AddedInstance> {
  state.obstacle ??= findObstacle(state);
  if (state.obstacle !== undefined) return { obstacle: state.obstacle };
  const { started, currentRun, group, admin, startMs = 0, signal } = state.service;
  const before = listMembers(state);
  const listAdded = (): GroupMember[] =>
    listMembers(state).filter(({ id }) => before.every((each) => each.id !== id));
  const countPartitions = (): number => listAdded().flatMap(({ partitions }) => partitions).length;
  const countRebalances = (): number =>
    currentRun.getProgress().groups.find(({ id }) => id === group)?.rebalancesNs.length ?? 0;
  const rebalancesBefore = countRebalances();
  // The members of share groups are not polled.
  const hasJoined = (): boolean =>
    before.length === 0 ? countRebalances() > rebalancesBefore : countPartitions() > 0;

  const instance = await started!.startTemporary();
  const atMostMs = 2 * startMs + joinWithinMs;
  await waitUntil(async () => hasJoined() || instance.getEarlyExit() !== undefined, { atMostMs, signal });
  // If an earlier member has a new id, it looks like a member of the new instance.
  const own = listAdded().length === listMembers(state).length - before.length ? listAdded() : [];
  const stop = async (): Promise<void> => {
    await instance.end('SIGTERM', graceMs);
    // Kafka Streams stays in its group on purpose, and each round would wait for its session timeout.
    const ids = own.map(({ id }) => id);
    await sendToCoordinator(admin.connections, group!, (each) => removeMembers(each, group!, ids)).catch(
      () => {},
    );
  };
  const exit = instance.getEarlyExit();
  if (exit === undefined && hasJoined()) {
    instance.reportExits();
    return { instance: instance.number, partitions: countPartitions(), stop };
  }
  await stop();
  state.obstacle =
    exit === undefined
      ? `a second instance got no partition in the group ${group} within ${formatDuration(atMostMs)}`
      : `a second instance exited at its start (${exit}) for an unknown reason; check that instances share no port, folder or transactional.id`;
  return { obstacle: state.obstacle };
}

const listMembers = ({ group }: RunState): GroupMember[] => group?.listMembers() ?? [];

function findObstacle(state: RunState): string | undefined {
  const { started, group, read, options, otherReader } = state.service;
  if (started === undefined) return 'kafka-chaos has not started your service';
  if (otherReader !== undefined) return 'the tested service reads no topic';
  if (group === undefined) return 'kafka-chaos found no consumer group in which two instances share the work';
  if (options.mayHoldResults) return options.mayHoldResults;
  if (started.instances.length === 1 && listMembers(state).some(({ id, name }) => id !== name))
    return 'a second instance with the same group.instance.id would fence the first (if each has its own, set --instances 2)';
  const partitions = Math.max(...read.map(({ firstOffsets }) => firstOffsets.size));
  return partitions <= listMembers(state).length
    ? 'the input has no more partitions than your service has consumers (--topics creates it with more)'
    : undefined;
}

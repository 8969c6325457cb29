/** What the faults and steps of the engine learn about a service. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Permission, RequestAim, UserService } from '../../../faults/fault.ts';
import type { ServiceControl } from './service-control.ts';

const groupApis = ['JoinGroup', 'SyncGroup', 'Heartbeat', 'LeaveGroup', 'OffsetCommit', 'OffsetFetch'];
/** Outputs that were on their way. */
const lastOutputsMs = 500;
const silenceMs = 1_500;

export function describeToEngine(service: ServiceControl): UserService {
  const { group, getBatchMs, untilFlowing, untilDelivered } = service;
  // kafka-chaos may have the same login, and must go on writing the input and reading the output.
  const needed: Permission[] = [
    ...service.input.map((topic) => ({ operation: 'READ', topic }) as const),
    ...service.output.map((topic) => ({ operation: 'WRITE', topic }) as const),
  ];
  return {
    group,
    getBatchMs,
    untilFlowing,
    untilDelivered,
    listPermissions: async (operation) =>
      needed.filter((each) => [each.operation, 'ALL'].includes(operation)),
    hasFallenSilent: () => hasFallenSilent(service),
    aimRequests(aim) {
      const obstacle = findObstacle(aim, service);
      return obstacle === undefined ? aimAtHop(aim, service) : { obstacle };
    },
  };
}

/** Whether new inputs have stopped coming out. */
export async function hasFallenSilent(service: ServiceControl): Promise<boolean> {
  if (service.isIdle()) return true;
  await sleep(lastOutputsMs);
  return !(await service.hasOutput(silenceMs));
}

/** In a chain, the first service may read no topic, and the last may write none. */
function findObstacle({ apis, isRejected, mayMiss, topic }: RequestAim, service: ServiceControl) {
  if (!isRejected || !mayMiss || topic || !service.isInChain) return undefined;
  if (apis.join() === 'Fetch' && service.otherReader !== undefined)
    return 'the tested service reads no topic';
  return apis.join() === 'Produce' && service.nextTopic === undefined
    ? 'the tested service writes no topic'
    : undefined;
}

/** The services of a chain share their links, so a topic or a group has to select the tested one. */
function aimAtHop(aim: RequestAim, service: ServiceControl): Pick<RequestAim, 'topic' | 'group'> {
  const { isRejected, topic, group } = aim;
  // The output of the whole chain stands for that of the tested service.
  if (group !== undefined || (topic !== undefined && topic !== service.output.at(-1))) return {};
  const apis = aim.apis.filter((api) => api !== 'EndTxn' || service.isTransactional);
  // An API in front of the service writes first, and would get the only error.
  const output = isRejected ? service.output.at(-1) : undefined;
  if (apis.join() === 'Produce') return { topic: service.nextTopic ?? topic ?? output };
  // Other consumers read other topics, such as the schemas of a registry.
  if (apis.join() === 'Fetch' && isRejected) return { topic: service.input[0] };
  return service.isInChain && apis.every((api) => groupApis.includes(api)) ? { group: service.group } : {};
}

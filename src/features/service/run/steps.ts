import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { UsageError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { describeGroups } from '../../../kafka/requests/group-members.ts';
import { removeMembers, sendToCoordinator } from '../../../kafka/requests/group-offsets.ts';
import { isExisting } from '../../../model/cluster/cluster.ts';
import { milliseconds } from '../../../runner/experiment/data-file.ts';
import { defineStep } from '../../../runner/steps/step.ts';

export const awaitOutput = defineStep({
  kind: 'await-output',
  usualMs: 10_000,
  waitsForClients: true,
  summary: 'waits until the service produces output for new records of every input partition',
  schema: z.strictObject({
    do: z.literal('await-output'),
    atMostMs: milliseconds.describe('after this time, the next step begins anyway'),
    isRequired: z
      .boolean()
      .optional()
      .describe('without output, the method ends, so that no later step revives a service that is stuck'),
  }),
  describe: ({ atMostMs }) =>
    `wait until the service produces output for new records, at most ${atMostMs / 1000} s`,
  async execute({ atMostMs, isRequired }, { service, emit }) {
    if (service === undefined)
      throw new UsageError(
        'await-output needs a service with input and output; add --built-in-service or --input',
      );
    if (await service.untilFlowing(atMostMs)) return true;
    const what = `the service did not produce output for new records within ${atMostMs / 1000} s`;
    emit({ kind: 'note', what: isRequired ? `${what}, so the remaining steps were left out` : what });
    if (isRequired) service.skipSteps();
    return !isRequired;
  },
});

const checkRefreshEveryMs = 15_000;

/** Most libraries look for new partitions every five minutes. A restart would hide one that never looks. */
export const awaitPartitions = defineStep({
  kind: 'await-partitions',
  usualMs: 300_000,
  summary:
    'waits until the service has noticed the partitions of add-partitions, unless its library or its settings show that no later metadata refresh would help',
  schema: z.strictObject({
    do: z.literal('await-partitions'),
    atMostMs: milliseconds.describe('after this time, the next step begins anyway'),
    mayRestart: z
      .literal(false)
      .optional()
      .describe('has no effect, because the step never restarts the service'),
  }),
  describe: ({ atMostMs }) => `wait until the service reads the new partitions, at most ${atMostMs / 1000} s`,
  async execute({ atMostMs }, { service }) {
    if (service === undefined) throw new UsageError('await-partitions needs a service with input and output');
    const { topics } = service;
    for (let leftMs = atMostMs; leftMs > 0; leftMs -= checkRefreshEveryMs) {
      const isNoticed = await topics.untilNoticed(Math.min(leftMs, checkRefreshEveryMs));
      if (isNoticed || !topics.mayNoticeLater()) return;
    }
  },
});

/** A refused connection leaves no trace, so only the time tells when a starting service has tried one. */
export const awaitStart = defineStep({
  kind: 'await-start',
  summary: 'waits for as long as the service needed from its first start to its first request',
  schema: z.strictObject({ do: z.literal('await-start') }),
  describe: () => 'wait for as long as the service needs to start',
  execute: (_, { service, signal }) => sleep(service?.startMs ?? 0, undefined, { signal }),
});

export const scaleInputs = defineStep({
  kind: 'scale-inputs',
  usualMs: 0,
  summary: 'changes the rate of inputs, so that the service is idle or falls behind',
  schema: z.strictObject({
    do: z.literal('scale-inputs'),
    factor: z
      .number()
      .min(0)
      .max(100)
      .describe('a multiple of the usual rate; 0 also waits until the earlier inputs have come out'),
  }),
  describe: ({ factor }) =>
    factor === 0
      ? 'pause the inputs'
      : `write inputs at ${factor === 1 ? '' : `${factor} times `}the usual rate`,
  async execute({ factor }, { service }) {
    if (service === undefined) throw new UsageError('scale-inputs needs a service with input and output');
    await service.scaleInputs(factor);
  },
});

/** The default session timeout. */
const joinWithinMs = 45_000;
/** A service that gives up at an error does so at once, or with its next batch. */
const exitWithinMs = 15_000;

/** Saves the wait for a session timeout, in an experiment that judges only records. */
export const endSession = defineStep({
  kind: 'end-session',
  usualMs: 0,
  summary:
    'if an instance of the service was killed or exits by itself, removes its old consumers from their group, as the session timeout would',
  schema: z.strictObject({ do: z.literal('end-session') }),
  describe: () => 'remove the old consumers from their group, instead of waiting for the session timeout',
  async execute(_, { service, cluster, admin, emit, signal }) {
    if (service?.group === undefined || isExisting(cluster)) return;
    const { group, instances } = service;
    // Living members could not be told from dead ones.
    if (instances.length !== 1 || (await service.hasOtherClients?.())) return;
    if (!(await service.untilFlowingOrEnded(exitWithinMs))) return;
    const before = service.listMembersBeforeFault();
    const isDown = instances[0]!.pid() === undefined;
    const isEnded = (): Promise<boolean> =>
      sendToCoordinator(admin.connections, group, async (coordinator) => {
        const members = (await describeGroups(coordinator, [group])).flatMap((each) => each.members);
        const dead = members.map(({ id }) => id).filter((id) => isDown || before.includes(id));
        if (dead.length === 0) return true;
        // An empty group would delay its next member by group.initial.rebalance.delay.ms.
        if (!isDown && dead.length === members.length) return false;
        await removeMembers(coordinator, group, dead);
        emit({ kind: 'note', what: `removed the old consumers from the group ${group}` });
        return true;
      });
    // The new group protocols of Kafka 4 refuse the request. The sessions then expire by themselves.
    await waitUntil(() => isEnded().catch(() => true), { atMostMs: joinWithinMs, pollMs: 100, signal });
  },
});

/** The store or the dependencies of a service do their work, but the service does not learn the result. */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { UsageError } from '../../../../base/errors.ts';
import { waitUntil } from '../../../../base/promises.ts';
import { applyDamage, type Damage } from '../../../../faults/damage.ts';
import { defineFault, type Fault } from '../../../../faults/fault.ts';
import type { PacketSwitches } from '../../../../model/cluster/abilities/network.ts';
import type { Backend, BackendKind } from '../service-control.ts';

const parameters = z.strictObject({
  connection: z
    .enum(['closes', 'hangs'])
    .default('closes')
    .describe(
      'closes (default): a few responses, chosen at random, are replaced by a connection reset; hangs: the containers are frozen until the healing, and the responses to the requests of that time never arrive',
    ),
});

/** Few enough that most logins succeed, which take several responses. */
const resetPercent = 8;
/** A service that writes in batches gets only a few responses during the fault. */
const resetPercentOfBatches = 30;
/** A transaction has several responses, and only the last one follows its commit. */
const wantedResets = 6;
const resetsWithinMs = 8_000;
const answersWithinMs = 2_000;

type AnswerDamage = Pick<Damage, 'apply' | 'undo'> & {
  rules: PacketSwitches;
  waitForRequests(): Promise<unknown>;
};

function answerFault<const Kind extends string>(options: {
  kind: Kind;
  summary: string;
  of: BackendKind;
}): Fault<Kind, 'cluster', typeof parameters> {
  const { kind, summary, of } = options;
  return defineFault({
    kind,
    summary,
    parameters,
    target: 'cluster',
    needs: ['compose'],
    needsFor: () => ['lostAnswers'],
    needsService: of,
    async inject({ service, signal }, _, { connection }) {
      const backend = service?.backends?.[of];
      if (service === undefined || backend === undefined)
        throw new UsageError(`the fault ${kind} needs --compose and --${of === 'store' ? of : 'dependency'}`);
      const prepare = connection === 'closes' ? resetAnswers : withholdAnswers;
      const { apply, undo, rules, waitForRequests } = prepare(backend, service.getBatchMs(), signal);
      const evidence = { of, names: backend.names.join(', '), connection };
      let lost = 0;
      return await applyDamage(signal, {
        effect: `responses of ${evidence.names} are lost`,
        apply,
        async proveEffect() {
          await waitForRequests();
          return evidence;
        },
        async undo() {
          await undo();
          lost ||= await rules.countLost().catch(() => 0);
          await rules.off();
        },
        proveHealed: async () => ({ ...evidence, 'rejected packets': lost }),
      });
    },
  });
}

function resetAnswers(backend: Backend, batchMs: number, signal: AbortSignal): AnswerDamage {
  const rules = backend.resetAnswers(batchMs > 0 ? resetPercentOfBatches : resetPercent);
  const areEnough = async (): Promise<boolean> => (await rules.countLost()) >= wantedResets;
  return {
    rules,
    apply: rules.on,
    async waitForRequests() {
      // Other clients of the store can use up the resets between two batches.
      await sleep(batchMs, undefined, { signal });
      await waitUntil(areEnough, { atMostMs: resetsWithinMs, pollMs: 250, signal });
    },
    undo: async () => {},
  };
}

/** The kernel of a frozen container acknowledges a request, so the client never sends it again. */
function withholdAnswers(backend: Backend, batchMs: number, signal: AbortSignal): AnswerDamage {
  const rules = backend.dropAnswers();
  const hasAnswered = async (): Promise<boolean> => (await rules.countLost()) > 0;
  return {
    rules,
    apply: backend.freeze.on,
    waitForRequests: () => sleep(batchMs, undefined, { signal }),
    async undo() {
      await rules.on().finally(backend.freeze.off);
      await waitUntil(hasAnswered, { atMostMs: answersWithinMs, pollMs: 250 });
    },
  };
}

/** As in a failover of a database or of its proxy. */
export const loseStoreAnswers = answerFault({
  kind: 'lose-store-answers',
  summary: 'lets --store execute requests, but loses its responses; healed by delivering responses again',
  of: 'store',
});

/** As a load balancer or a firewall can. */
export const loseDependencyAnswers = answerFault({
  kind: 'lose-dependency-answers',
  summary:
    'lets the schema registry and each --dependency execute requests, but loses their responses; healed by delivering responses again',
  of: 'dependencies',
});

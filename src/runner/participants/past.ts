/** A past for the cluster, and work as in production. A ledger in the history says what must remain. */

import { range } from 'd3-array';
import { unlessAborted } from '../../base/promises.ts';
import { findFault } from '../../faults/index.ts';
import { createPast, pastSettings } from '../../kafka/past/create-past.ts';
import { openLedger } from '../../kafka/past/ledger.ts';
import { type Office, type OperationName, operations } from '../../kafka/past/operations.ts';
import { exercise, proveWork } from '../../kafka/past/prove-work.ts';
import { readBack } from '../../kafka/past/read-back.ts';
import { createTieredTopic, moveToRemoteStore } from '../../kafka/past/tiered-work.ts';
import { chooseTransactionalIds, openTransaction, runTransactions } from '../../kafka/past/transactions.ts';
import { type Round, startProducers, writeKeys } from '../../kafka/past/work.ts';
import { startWorker } from '../../kafka/past/worker.ts';
import { openAdmin } from '../../kafka/requests/admin.ts';
import { listMembers } from '../../model/cluster/cluster.ts';
import { listFaults } from '../method.ts';
import type { ParticipantKind } from './participant.ts';

export const past: ParticipantKind = {
  starts: 'before-probe',
  declare: ({ workload: { past } }) =>
    past && {
      describe: () => [
        'give the cluster a past, and run transactions, keyed writes and new idempotent producers',
      ],
      nodeSettings: pastSettings,
      leaves: 'anything',
      extraMs: 8_000,
      refusals: { attached: 'a past changes the settings of all brokers' },
    },
  validate({ workload, method }) {
    if (workload.past !== undefined) return undefined;
    const use = listFaults(method).find(({ fault }) => findFault(fault).needsPast);
    return use && `${use.fault}: the cluster has no past; set workload.past`;
  },
  async start(scene, join) {
    const { cluster, admin, signal, emitQuietly } = scene;
    const wanted = scene.experiment.workload.past;
    if (wanted === undefined) return;
    const office = { admin, ledger: openLedger(emitQuietly) };
    const brokers = listMembers(cluster, 'broker').length;
    await unlessAborted(createPast(office, brokers, wanted.oldRecords), signal);
    const rounds = await unlessAborted(listRounds(office, brokers), signal);
    const workers = rounds.map(([name, round]) =>
      startWorker(name, round, openAdmin(cluster.access, 'kafka-chaos-past'), wanted.intervalMs),
    );
    const stop = async (): Promise<void> => void (await Promise.all(workers.map((each) => each.stop())));
    const proof = { office, workers, clock: scene.clock, emit: scene.emit, signal };
    let isHealthy = false;
    let openTransactions = 0;
    // Two operations on the same topic would leave its content unknown.
    let earlier: Promise<unknown> = Promise.resolve();
    const administer = (operation: OperationName): Promise<string> => {
      const done = earlier.then(() => operations[operation](office));
      earlier = done.catch(() => {});
      return done;
    };
    // Work that has stalled is not tried again: no later step is to blame, and each try takes half a minute.
    const exerciseRest = async (when: string | null): Promise<void> => {
      const stalled = await exercise(proof, when);
      proof.workers = proof.workers.filter(({ name }) => !stalled.includes(name));
    };
    join({
      controls: {
        past: {
          administer,
          openTransaction: (replicas) => openTransaction(office, ++openTransactions, replicas),
          exercise: exerciseRest,
          pause() {
            const pauses = new DisposableStack();
            for (const worker of workers) pauses.use(worker.keepPace('paused'));
            return pauses;
          },
        },
      },
      checkRecovery() {
        isHealthy = true;
      },
      collect: async () => void (isHealthy && (await proveWork(proof, 'after the last step'))),
      stopWriting: stop,
      async catchUp() {
        for (const read of await unlessAborted(readBack(office), signal)) emitQuietly(read);
      },
      [Symbol.asyncDispose]: stop,
    });
    // The team's settings can rule out a kind of work. After the warm-up, this could disturb the measurement.
    await exerciseRest(null);
  },
};

async function listRounds({ admin, ledger }: Office, brokers: number): Promise<[name: string, Round][]> {
  const ids = await chooseTransactionalIds(admin);
  const rounds: [string, Round][] = [
    ['writes to a compacted topic', writeKeys(ledger)],
    ['new idempotent producers', startProducers(ledger)],
    ...ids.map((id): [string, Round] => ['transactions', runTransactions(ledger, id, range(brokers))]),
  ];
  if (await createTieredTopic(admin, Math.min(3, brokers)))
    rounds.push(['uploads and reads of the remote store', moveToRemoteStore(ledger)]);
  return rounds;
}

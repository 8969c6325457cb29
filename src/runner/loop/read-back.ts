import type { FaultContext } from '../../faults/fault.ts';
import { readAll, readReplicas } from '../../kafka/requests/final-reader.ts';
import { toReadOperation } from '../../kafka/workloads/consumer.ts';
import type { RunClock } from '../../model/history/clock.ts';
import type { Entry, EventBody } from '../../model/history/entry.ts';
import type { Workload } from '../experiment/workload.ts';

interface Context extends Pick<FaultContext, 'admin' | 'topic'> {
  /** By partition, where the records of the run begin; by default at 0. */
  firstOffsets?: ReadonlyMap<number, number> | undefined;
  clock: RunClock;
  record(entry: Entry): void;
  emit(event: EventBody): void;
}

/** Reports partitions that cannot be read completely: their missing records are unknown, not lost. */
export async function readBack(context: Context, { isolation }: Workload): Promise<void> {
  const { admin, topic, clock, record, emit, firstOffsets } = context;
  const partitions = await readAll(
    admin,
    topic,
    (each) => record(toReadOperation(clock.now(), 'read', 'final-reader', each)),
    `read_${isolation}`,
    { firstOffsets },
  );
  for (const { partition, endOffset, stopped, hasHangingTransaction } of partitions) {
    if (stopped !== null) {
      emit({ kind: 'trouble', what: `partition ${partition} could not be read from its leader ${stopped}` });
    } else if (hasHangingTransaction) {
      const what = `partition ${partition} could be read only up to offset ${endOffset}, because of a hanging transaction`;
      emit({ kind: 'trouble', what });
    }
  }
  const replicas = await readReplicas(
    admin,
    topic,
    (each) => record(toReadOperation(clock.now(), 'replica-read', `replica-${each.broker}`, each)),
    firstOffsets,
  );
  for (const { broker, partition, stopped, isSilent } of replicas) {
    if (stopped === null) continue;
    if (isSilent) record({ type: 'event', timeNs: clock.now(), kind: 'replica-unread', broker, partition });
    emit({ kind: 'note', what: `partition ${partition} could not be read from broker ${broker} ${stopped}` });
  }
}

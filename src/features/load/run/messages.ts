/** What kafka-chaos and the load generator (program.ts) tell each other, as lines of JSON. */

import type { Access } from '../../../model/cluster/access.ts';
import type { BudgetUsage } from '../../../model/cluster/budget.ts';
import type { LoadShape, LoadTotals } from '../events.ts';

export interface LoadTask
  extends Pick<LoadShape, 'bytesPerSecond' | 'recordBytes' | 'partitions' | 'consumers' | 'dataBytes'> {
  /** Of kafka-chaos. The generator in an image can be of another one. */
  version: string;
  topic: string;
  /** Those that this generator writes and reads. The rate and the data are those of the whole topic. */
  ownPartitions: number[];
  /** How long its clients wait for a response. Missing: as long as the Java client does. */
  requestTimeoutsMs?: Record<'producer' | 'consumer', number> | undefined;
  access: Omit<Access, 'tokenLogin'>;
  /** Present if the login needs tokens, which the generator gets from kafka-chaos. */
  tokenExtensions?: Readonly<Record<string, string>> | undefined;
}

/** The generator ends when its input is closed or silent, so it cannot outlive kafka-chaos. */
export type Order =
  /** Write `dataBytes` as fast as possible. */
  | { do: 'fill'; task: LoadTask }
  /** Write and read at the requested rate. */
  | { do: 'run' }
  /** A sign of life. */
  | { do: 'continue' }
  /** Report for the last time, and exit. */
  | { do: 'end' }
  /** The answer to `needs-token`; null if there is no valid token. */
  | { do: 'use-token'; token: string | null };

export type Notice =
  | { is: 'filling'; bytes: number; isDone: boolean }
  | { is: 'needs-token' }
  | { is: 'usage'; usage: BudgetUsage }
  | { is: 'totals'; totals: LoadTotals };

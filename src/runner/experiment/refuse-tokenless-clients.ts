/** Built-in clients that run in a process of their own cannot use the tokens of kafka-chaos. */
import { UsageError } from '../../base/errors.ts';
import { librdkafka } from '../../clients/librdkafka.ts';
import type { Access } from '../../cluster/access.ts';
import { listLibraries, type Workload } from './workload.ts';

/** @throws UsageError if the workload has such a client, and the cluster needs tokens */
export function refuseTokenlessClients(
  workload: Pick<Workload, 'applications' | 'pipeline'>,
  { tokenLogin }: Access,
): void {
  if (tokenLogin === undefined) return;
  const library = listLibraries(workload).find(
    (each) => each === librdkafka || each.javaVersion !== undefined,
  );
  if (library !== undefined) {
    throw new UsageError(
      `the built-in client ${library.name} cannot log in with tokens; use kafkajs or platformatic, or start your own service with --app`,
    );
  }
  const known = workload.pipeline?.known;
  if (known !== undefined) {
    throw new UsageError(
      `the built-in pipeline ${known} cannot log in with tokens; test your own application instead`,
    );
  }
}

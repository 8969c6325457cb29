/**
 * The list of all faults. A new fault needs a file in this folder, an entry here, and its verb and effects in
 * `faultTraits`.
 */

import type { z } from 'zod';
import type { AddedFaults } from '../base/extension-types.ts';
import type { faultTraits } from '../model/history/fault-effects.ts';
import { administer } from './administer.ts';
import { bandwidth } from './bandwidth.ts';
import { blackhole } from './blackhole.ts';
import { clientDns } from './client-dns.ts';
import { corrupt } from './corrupt.ts';
import { cpuStarve } from './cpu-starve.ts';
import { cut } from './cut.ts';
import { cutConsumer } from './cut-consumer.ts';
import { deletePod } from './delete-pod.ts';
import { disconnect } from './disconnect.ts';
import { diskFull } from './disk-full.ts';
import { dns } from './dns.ts';
import { drain } from './drain.ts';
import { electPreferred } from './elect-preferred.ts';
import { evict } from './evict.ts';
import { expireCertificate } from './expire-certificate.ts';
import { failLogDirectory } from './fail-log-directory.ts';
import type { Fault } from './fault.ts';
import { flap } from './flap.ts';
import { forgetIdle } from './forget-idle.ts';
import { kill } from './kill.ts';
import { killConsumer } from './kill-consumer.ts';
import { latency } from './latency.ts';
import { limitData } from './limit-data.ts';
import { loseMetadata } from './lose-metadata.ts';
import { openTransaction } from './open-transaction.ts';
import { outOfMemory } from './out-of-memory.ts';
import { packetLoss } from './packet-loss.ts';
import { partition } from './partition.ts';
import { pause } from './pause.ts';
import { quota } from './quota.ts';
import { reassign } from './reassign.ts';
import { reconfigure } from './reconfigure.ts';
import { reformat } from './reformat.ts';
import { request } from './request.ts';
import { reset } from './reset.ts';
import { restart } from './restart.ts';
import { revokeAccess } from './revoke-access.ts';
import { revokeLogin } from './revoke-login.ts';
import { rollPods } from './roll-pods.ts';
import { slice } from './slice.ts';
import { slowClose } from './slow-close.ts';
import { slowDisk } from './slow-disk.ts';
import { stop } from './stop.ts';
import { unregister } from './unregister.ts';
import { wipe } from './wipe.ts';
import { wrongCertificate } from './wrong-certificate.ts';

const catalogue = [
  kill,
  stop,
  restart,
  pause,
  disconnect,
  deletePod,
  evict,
  drain,
  rollPods,
  cpuStarve,
  outOfMemory,
  diskFull,
  slowDisk,
  failLogDirectory,
  corrupt,
  wipe,
  loseMetadata,
  reformat,
  latency,
  bandwidth,
  blackhole,
  reset,
  slowClose,
  slice,
  limitData,
  forgetIdle,
  request,
  cut,
  packetLoss,
  partition,
  flap,
  dns,
  clientDns,
  cutConsumer,
  killConsumer,
  reassign,
  electPreferred,
  reconfigure,
  administer,
  openTransaction,
  quota,
  unregister,
  expireCertificate,
  wrongCertificate,
  revokeAccess,
  revokeLogin,
] as const satisfies readonly { kind: keyof typeof faultTraits }[];

export type Catalogue = (typeof catalogue)[number] | AddedFaults[keyof AddedFaults];
/** The name of a fault. `kafka-chaos list faults` shows all names. */
export type FaultKind = Catalogue['kind'];

/** With those of the extensions. Parse the parameters with the fault's own schema before `inject`. */
export const faults = [...catalogue] as unknown[] as (Fault & { kind: FaultKind })[];

/** As an experiment writes them. */
export type ParametersOf<Kind extends FaultKind> = z.input<Extract<Catalogue, { kind: Kind }>['parameters']>;

export function findFault(kind: FaultKind): Fault {
  return faults.find((each) => each.kind === kind)!;
}

/** Whether it works without a participant that an extension adds to the run. */
export const isOfEngine = (kind: FaultKind): boolean => catalogue.some((each) => each.kind === kind);

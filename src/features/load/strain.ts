import type { Strain } from '../../judge/extensions/feature.ts';
import type { Load } from './measure/index.ts';
import { describeMachineLimit } from './measure/samples.ts';

export const getStrain = ({ replicas, stillBehind, catchUps, machineLimit, requested }: Load): Strain => ({
  bytesPerSecond: requested.bytesPerSecond,
  fullIsrMs: replicas.caughtUpMs,
  hasCaughtUp: stillBehind === 0,
  isCatchUpLimited: catchUps.some(({ wasMachineSaturated }) => wasMachineSaturated),
  machineLimit:
    machineLimit === null ? undefined : describeMachineLimit(requested.bytesPerSecond, machineLimit),
});

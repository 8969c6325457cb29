/** Producers and consumers that keep the cluster busy. */
import { addToCommands, type Extension } from '../../session/extension.ts';
import { type FlagsOf, text } from '../../session/options/option.ts';

const options = {
  load: text('<rate>', 'keep the cluster busy with producers and consumers at this rate, such as 10MB/s'),
  data: text('<size>', 'write this much data before the run, such as 1GB'),
  recordSize: text('<size>', 'size of the records of the load (default: 1kB)'),
  loadPartitions: text('<n>', "number of partitions of the load's topic (default: two for each broker)"),
  loadConsumers: text('<n>', 'number of consumers that each read the whole load (default: 1)'),
  capacity: text(
    '<rate>',
    "limit each broker's network to this rate in each direction, such as 10MB/s, so that the cluster is a scale model of a larger one",
  ),
};
const withPods = {
  ...options,
  loadImage: text(
    '<image>',
    'on Kubernetes, run --load in one pod of this kafka-chaos image for each broker, instead of on this machine',
  ),
};

export const load: Extension = {
  options: {
    ...addToCommands(['run', 'explore'], { 'Load:': withPods }),
    ...addToCommands(['sweep', 'bisect', 'clients', 'alerts', 'upgrade', 'library'], { 'Load:': options }),
  },
  listUnfitValues({ cluster }, typed) {
    if (cluster === undefined) return ['loadImage'];
    // In an existing cluster, only typed options may add traffic.
    return Object.keys(typed.load === undefined ? withPods : options);
  },
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};

declare module '../../base/extension-types.ts' {
  interface AddedFlags extends FlagsOf<typeof withPods> {}
}

import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../../base/errors.ts';
import { defaultSizes } from '../../../model/cluster/mode.ts';
import type { Experiment } from '../../../runner/experiment/experiment.ts';
import type { Flags } from '../../../session/installed.ts';
import { parseNumber } from '../../../session/options/values.ts';
import { loadSchema } from './options.ts';

const optionNames = {
  rate: '--load',
  recordSize: '--record-size',
  partitions: '--load-partitions',
  consumers: '--load-consumers',
  data: '--data',
  capacity: '--capacity',
  image: '--load-image',
} as const;

/** A rate or a percentile needs more time than the probe does. */
const leastMeasuredMs = 10_000;

/** The suite `load` demonstrates what its own loads do. Another load has to be carried, like in any run. */
const expectNoHarm = (experiment: Experiment): Experiment => ({
  ...experiment,
  shows: `${experiment.shows} This run puts another load on each broker, so it expects the cluster to catch up.`,
  healAtMostMs: Math.max(experiment.healAtMostMs, 120_000),
  expectations: experiment.expectations.filter(
    ({ measure, equals }) => !measure.startsWith('load.') || equals === 0,
  ),
});

/**
 * @returns a function that adds the load to an experiment, or changes its load. It throws a UsageError for a
 *   wrong option.
 */
export function readLoadFlags(flags: Flags): (experiment: Experiment) => Experiment {
  const { load: rate, recordSize, loadPartitions, loadConsumers, data, capacity, loadImage: image } = flags;
  const texts = {
    rate,
    recordSize,
    partitions: loadPartitions,
    consumers: loadConsumers,
    data,
    capacity,
    image,
  };
  const given = Object.entries(texts).filter((entry) => entry[1] !== undefined) as [
    keyof typeof texts,
    string,
  ][];
  const values = Object.fromEntries(
    given.map(([field, text]) => [
      field,
      field === 'partitions' || field === 'consumers' ? parseNumber(text) : text,
    ]),
  );
  if (image !== undefined && flags.cluster === undefined)
    throw new UsageError(
      '--load-image is for Kafka on Kubernetes; run "attach" with --namespace, and add --cluster',
    );
  const addLoad = (experiment: Experiment): Experiment => {
    if (given.length === 0) return experiment;
    if (rate === undefined && experiment.workload.load === undefined)
      throw new UsageError(`${optionNames[given[0]![0]]} needs a load; add its rate, such as --load 5MB/s`);
    const parsed = loadSchema.safeParse({ ...experiment.workload.load, ...values });
    if (!parsed.success) {
      const { path, message } = parsed.error.issues[0]!;
      const field = path[0] as keyof typeof texts;
      throw new UsageError(`${optionNames[field]} ${texts[field] || "''"} is not valid: it ${message}`);
    }
    return {
      ...experiment,
      steadyMs: Math.max(experiment.steadyMs, leastMeasuredMs),
      recoveryMs: Math.max(experiment.recoveryMs, leastMeasuredMs),
      workload: { ...experiment.workload, load: parsed.data },
    };
  };
  return (written) => {
    const experiment = addLoad(written);
    if (!written.suites.includes('load')) return experiment;
    const { brokers = defaultSizes.brokers } = written.sizes;
    const isAsWritten =
      (flags.brokers ?? brokers) === brokers &&
      isDeepStrictEqual(experiment.workload.load, written.workload.load);
    return isAsWritten ? experiment : expectNoHarm(experiment);
  };
}

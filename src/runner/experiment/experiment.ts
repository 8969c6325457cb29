/** An experiment as data: the cluster, the load, the steps that break something, and the expected result. */

import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import { parseData } from '../../base/text/parse-data.ts';
import { checkExpectation } from '../../judge/verdicts/expectations.ts';
import { checkClusterSettings } from '../../model/cluster/cluster-settings.ts';
import { modes, spareRoles, standingModes } from '../../model/cluster/mode.ts';
import { zonesSchema } from '../../model/cluster/zones.ts';
import { breakables } from '../../model/history/breakable.ts';
import { listVersions, type StepInput, stepSchema } from '../method.ts';
import { kebabCase, milliseconds, prose } from './data-file.ts';
import { expectationSchema, isGeneral, withBound } from './expectation.ts';
import { topicSchema } from './topic.ts';
import { listLibraries, workloadSchema } from './workload.ts';

const size = z.int().positive().optional();

export const experimentSchema = z.strictObject({
  /** In kebab-case, such as `kill-leader`. */
  name: kebabCase,
  /** One sentence: what the experiment does, and what it shows. */
  shows: prose,
  /** The modes in which the experiment can run. */
  modes: z
    .array(z.enum(modes))
    .nonempty()
    .default([...standingModes]),
  /** The Kafka version that it begins with, and the only one on which it runs. Default: any version. */
  kafka: z.string().optional(),
  /** Built-in suites, or suites of your own. Default: `extended`, or `upgrades` with `migration()`. */
  suites: z.array(kebabCase).default(['extended']),
  /** A suite begins with the highest priority, so that likely findings come first. Default: 0. */
  priority: z.number().optional(),
  /** How many nodes it needs. Options of the command line override it. */
  sizes: z
    .strictObject({
      brokers: size,
      controllers: size,
      zookeepers: size,
      /** The number of zones, or the zone of each node by role (docs/reference/faults.md). */
      zones: zonesSchema.optional(),
      /** The roles of the spare machines that the step `replace` needs. */
      spares: z.array(z.enum(spareRoles)).optional(),
    })
    .default({}),
  /** The test topic, which the probe writes to and reads from. */
  topic: topicSchema.prefault({}),
  /** The clients that use the cluster during the run. */
  workload: workloadSchema.prefault({}),
  /** Configuration of the nodes by role, and `cluster: { security }`. `--set` overrides it. */
  settings: z
    .partialRecord(z.enum(['broker', 'controller', 'zookeeper', 'cluster']), z.record(z.string(), z.string()))
    .default({}),
  /** How long all clients run before the warm-up begins to check whether the cluster responds in time. */
  warmUpAtLeastMs: milliseconds.optional(),
  /** Maximum length of the warm-up. It is not measured. */
  warmUpAtMostMs: milliseconds.default(20_000),
  /**
   * How long the cluster is measured before the method begins. The default gives enough writes for their 99th
   * percentile.
   */
  steadyMs: milliseconds.default(3_000),
  /** The steps, in order. Faults that are still active after the last step are healed. */
  method: z.array(stepSchema),
  /**
   * Whether a partition leader that gets a fault may also be the active controller or a coordinator. If not,
   * the leadership is first moved to another broker.
   */
  allowOtherRoles: z.boolean().default(false),
  /** How long the cluster may need to be healthy after the method. */
  healAtMostMs: milliseconds.default(120_000),
  /** How long the healed cluster is measured. It is back to normal after three seconds without an outage. */
  recoveryMs: milliseconds.default(4_000),
  /**
   * How long the consumer group may need to read the remaining records. After a restart of its coordinator,
   * kafkajs retries for up to 30 s, and the group then waits another 30 s for its old session.
   */
  catchUpAtMostMs: milliseconds.default(75_000),
  /** Computes the longest possible outage from the settings of the cluster, for `atMost: 'predicted'`. */
  prediction: z.enum(['broker-death']).optional(),
  /**
   * Its outages depend on chance, such as on where a random fault strikes. Only repeated runs can show that
   * they got longer.
   */
  variesByChance: z.boolean().default(false),
  /** Its steps decide how long the outage lasts, so `--max-outage` does not apply. */
  forcesOutage: z.boolean().default(false),
  /**
   * No timeout ends its outage, which lasts as long as the fault. With `--max-outage`, the run fails until
   * the project file accepts the experiment.
   */
  outlastsTimeouts: z.boolean().default(false),
  /**
   * What it breaks on purpose, so that the checks of the whole cluster do not fail the run: `processes`,
   * `replicas`, `disks`, `membership` or `records` (docs/reference/checks.md).
   */
  breaks: z.array(z.enum(breakables)).default([]),
  /** At least one has to apply to every mode and version: without expectations, a run would always pass. */
  expectations: z.array(expectationSchema).refine((all) => all.some(isGeneral), {
    error: 'at least one expectation must apply to all modes and versions',
  }),
});

/** An experiment. docs/reference/experiment-format.md lists its fields. */
export type ExperimentInput = Omit<z.input<typeof experimentSchema>, 'method'> & { method: WrittenStep[] };
/** Without a name, it is too long for the declaration of an experiment that extends another one. */
export type WrittenStep = StepInput & {};
export type Experiment = z.output<typeof experimentSchema>;

/** For the default export of an experiment file. It only gives the editor the types. */
export function defineExperiment(experiment: ExperimentInput): ExperimentInput {
  return experiment;
}

/**
 * Validates an experiment and adds its defaults. Whether it fits a cluster depends on options such as
 * `--zones`: `plan` judges that.
 * @param source the name of the file, which begins the error message
 * @throws UsageError with one sentence about the first problem
 */
export function parseExperiment(data: unknown, source: string): Experiment {
  const experiment = parseData(experimentSchema, data, source, 'experiment');
  checkClusterSettings(experiment.settings);
  // The predicted bound is not known yet, and can have any length.
  for (const each of experiment.expectations) checkExpectation(withBound(each, Number.MAX_SAFE_INTEGER));
  const usesPrediction = experiment.expectations.some((each) => each.atMost === 'predicted');
  if (usesPrediction && experiment.prediction === undefined) {
    throw new UsageError(
      `${source}: an expectation uses "predicted", but the experiment has no prediction; set \`prediction\``,
    );
  }
  return experiment;
}

/**
 * The versions of Kafka besides that of the cluster that the experiment needs, for upgrades and for Java
 * clients.
 */
export function listOtherVersions({ method, workload }: Experiment, ofCluster: string): string[] {
  const ofClients = listLibraries(workload).flatMap(({ javaVersion }) => javaVersion?.(ofCluster) ?? []);
  return [...listVersions(method), ...ofClients];
}

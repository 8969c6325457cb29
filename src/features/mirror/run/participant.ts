import { UsageError } from '../../../base/errors.ts';
import type { BuiltProgram } from '../../../model/cluster/built-program.ts';
import type { Experiment } from '../../../runner/experiment/experiment.ts';
import { describeTopic } from '../../../runner/experiment/topic.ts';
import { mergeClientSettings } from '../../../runner/experiment/workload.ts';
import type { Scene } from '../../../runner/loop/scene.ts';
import type { ParticipantKind } from '../../../runner/participants/participant.ts';
import type { OffsetReset } from '../model.ts';
import { conclude, switchToStandby, waitForCopy } from './fail-over.ts';
import { findMirrorMaker } from './mirror-maker.ts';
import { describeMirror } from './options.ts';
import { mergeMirrorSettings } from './properties.ts';
import { startRegions } from './regions.ts';
import { findClientSetting } from './setting-names.ts';

export const mirror: ParticipantKind<BuiltProgram | undefined> = {
  order: -4,
  measures: { part: 'mirror', addedBy: 'workload.mirror' },
  declare: ({ workload: { mirror } }) =>
    mirror && {
      describe: () => describeMirror(mirror),
      sizes: { hasStandby: true },
      // With MirrorMaker's default intervals.
      extraMs: 160_000,
      leaves: 'anything',
      ignoresMode: true,
      tests: 'region',
      listClientSettings: (settings) =>
        Object.keys(settings.mirror ?? {}).flatMap((key) => {
          const found = findClientSetting(key, mirror);
          return found ? { argument: `mirror:${key}`, ...found } : [];
        }),
      consumerSettings: ['auto.offset.reset'],
      refusals: { attached: 'it needs a test cluster, because it starts a standby cluster and MirrorMaker' },
      checkSettings: (settings) => mergeMirrorSettings(mirror, settings.mirror),
    },
  refuseUnused(set, experiments) {
    if (set.some((each) => each.startsWith('mirror:'))) requireMirror(experiments, '--set mirror:…');
  },
  // The boot of a second cluster would look like an outage to the probe.
  starts: 'before-probe',
  prepare: async ({ mirror }, say) => mirror && (await findMirrorMaker(mirror.version, say)),
  async start(scene, join, program) {
    const { experiment, settings, report, signal } = scene;
    const options = experiment.workload.mirror;
    if (options === undefined || program === undefined) return;
    const context = { ...scene, emit: scene.emitQuietly, progress: report.progress };
    const regions = await startRegions(context, {
      options,
      program,
      prefix: scene.topic,
      settings: mergeMirrorSettings(options, settings.mirror),
      shape: describeTopic(experiment.topic, settings),
      offsetReset: findOffsetReset(scene),
    });
    let hasSwitched = false;
    join({
      controls: {
        mirror: {
          mirrorMaker: regions.mirrorMaker.process,
          reportCrash: () => context.emit({ kind: 'mirror-crashed' }),
          followNextRecord() {
            const nextId = regions.writer.getNextId();
            return () => [...regions.copy.arrived].some((id) => id >= nextId);
          },
          async failOver(how) {
            if (hasSwitched) throw new UsageError('an experiment can have only one step "fail-over"');
            hasSwitched = true;
            await switchToStandby(context, regions, how);
          },
        },
      },
      async stopWriting() {
        await Promise.all([regions.writer.stop(), regions.groups.stop()]);
      },
      async catchUp() {
        if (hasSwitched) return;
        await waitForCopy(regions, signal);
        await regions.sampler.finish();
        await conclude(context, regions);
      },
      [Symbol.asyncDispose]: regions[Symbol.asyncDispose],
    });
  },
};

/** Java and librdkafka both start at the end by default. librdkafka has three names for the beginning. */
function findOffsetReset({ experiment, settings }: Scene): OffsetReset {
  const value = mergeClientSettings(experiment.workload, settings).consumer['auto.offset.reset'] ?? '';
  return /^(earliest|smallest|beginning)$/i.test(value) ? 'earliest' : 'latest';
}

/** @throws UsageError if an option about MirrorMaker would change none of the experiments */
export function requireMirror(experiments: readonly Experiment[], option: string): void {
  if (experiments.every(({ workload }) => workload.mirror === undefined))
    throw new UsageError(`${option} needs an experiment with a standby cluster, such as region-lost`);
}

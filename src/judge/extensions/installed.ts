/** Puts the declarations of all features together. */
import type { z } from 'zod';
import { features } from '../../features/index.ts';
import { combineFolds, type Fold, mapResult } from '../../model/history/measures/fold.ts';
import type { EventFields } from '../../model/history/validate.ts';
import type { MeasureContext } from './context.ts';
import type { Feature } from './feature.ts';

type Features = typeof features;
type FeatureName = keyof Features;
type Schemas = { [Name in FeatureName]: Features[Name]['schema'] };

/** Their fields of run.json. */
export type FeatureResults = { [Name in FeatureName]: z.output<Schemas[Name]> };

/** Their fields of timeline.json. */
export type FeatureTimelines = {
  [Name in FeatureName]?: NonNullable<Parameters<NonNullable<Features[Name]['draw']>>[1]>;
};

/** Shared code hands each feature its own result, and never looks into it. */
type AnyFeature = Feature<unknown, unknown, unknown>;
export const allFeatures = Object.entries(features) as [FeatureName, AnyFeature][];

export const featureSchemas = Object.fromEntries(
  allFeatures.map(([name, { schema }]) => [name, schema]),
) as Schemas;

export const featureEvents: EventFields = Object.assign({}, ...allFeatures.map(([, { events }]) => events));

export function measureFeatures(context: MeasureContext): Fold<FeatureResults> {
  const folds = allFeatures.map(([name, { measure }]) => [name, measure(context)]);
  return combineFolds(Object.fromEntries(folds));
}

export function trackFeatures(): Fold<FeatureTimelines> {
  const folds = allFeatures.flatMap(([name, { track }]) => (track ? [[name, track()] as const] : []));
  return mapResult(combineFolds(Object.fromEntries(folds)), (tracked) =>
    Object.fromEntries(Object.entries(tracked).filter(([, overTime]) => overTime !== null)),
  );
}

/** Asks each feature that the run had, and joins the answers. */
export function askFeatures<T>(
  run: FeatureResults,
  ask: (feature: AnyFeature, result: unknown, name: FeatureName) => T | readonly T[] | undefined,
): T[] {
  return allFeatures.flatMap(([name, feature]) =>
    run[name] === null ? [] : (ask(feature, run[name], name) ?? []),
  );
}

/** Whether the outages of the run's cluster no longer concern its clients. */
export const hasLeftCluster = (run: FeatureResults): boolean =>
  askFeatures(run, (feature, result) => feature.hasLeftCluster?.(result)).includes(true);

/** Splits the path of a measure into its part of run.json, and its path within that part. */
export function splitMeasure(measure = ''): { part: string; field: string } {
  const [part, ...keys] = measure.split('.');
  return { part: part!, field: keys.join('.') };
}

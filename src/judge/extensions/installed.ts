import type { z } from 'zod';
import type { AddedFacts, AddedResults, AddedTimelines } from '../../base/extension-types.ts';
import { once } from '../../base/memoize.ts';
import { combineFolds, type Fold, mapResult } from '../../model/history/measures/fold.ts';
import type { EventFields } from '../../model/history/validate.ts';
import { clients, groups } from '../numbers/clients.ts';
import { serviceHealth } from '../numbers/service-health.ts';
import type { MeasureContext } from './context.ts';
import type { Feature, ServiceFacts } from './feature.ts';

/**
 * The part of a feature or a job that needs no cluster: its `results.ts`. reports/sections.ts adds its pages.
 */
export interface ResultsExtension {
  /** Each is a `Feature`, by the name of its field in run.json. */
  features?: { [Name in keyof AddedResults]?: { schema: z.ZodType<AddedResults[Name]> } };
  facts?: Partial<FactSchemas>;
}

export type FactSchemas = { [Name in keyof AddedFacts]: z.ZodOptional<z.ZodType<AddedFacts[Name]>> };

/** Shared code hands each feature its own result, and never looks into it. */
type AnyFeature = Feature<unknown, unknown, unknown>;
type FeatureName = keyof AddedResults;

let installed: readonly ResultsExtension[] | undefined;

/** A program calls this once, before it reads or writes a result. Reports keep the order of the list. */
export function installResults(extensions: readonly ResultsExtension[]): void {
  installed ??= extensions;
}

/** @throws Error before `installResults`, because a result would silently lack its fields */
export function listResultsExtensions(): readonly ResultsExtension[] {
  if (installed === undefined) throw new Error('the extensions are not installed yet');
  return installed;
}

export const listFeatures = once(() => {
  const added = listResultsExtensions().map(({ features }) => features);
  const all = Object.assign({ clients, groups }, ...added, { serviceHealth });
  return Object.entries(all) as [FeatureName, AnyFeature][];
});

export const listFeatureSchemas = (): Record<string, z.ZodType> =>
  Object.fromEntries(listFeatures().map(([name, { schema }]) => [name, schema]));

export const listFactSchemas = (): FactSchemas =>
  Object.assign({}, ...listResultsExtensions().map(({ facts }) => facts));

export const listFeatureEvents = once(
  (): EventFields => Object.assign({}, ...listFeatures().map(([, { events }]) => events)),
);

export function measureFeatures(context: MeasureContext): Fold<AddedResults> {
  const folds = listFeatures().map(([name, { measure }]) => [name, measure(context)]);
  return combineFolds(Object.fromEntries(folds));
}

export function trackFeatures(): Fold<AddedTimelines> {
  const folds = listFeatures().flatMap(([name, { track, trackedAs = name }]) =>
    track ? [[trackedAs, track()] as const] : [],
  );
  return mapResult(combineFolds(Object.fromEntries(folds)), (tracked) =>
    Object.fromEntries(Object.entries(tracked).filter(([, overTime]) => overTime !== null)),
  );
}

/** Asks each feature that the run had, and joins the answers. */
export function askFeatures<T>(
  run: AddedResults,
  ask: (feature: AnyFeature, result: unknown, name: FeatureName) => T | readonly T[] | undefined,
): T[] {
  return listFeatures().flatMap(([name, feature]) =>
    run[name] === null ? [] : (ask(feature, run[name], name) ?? []),
  );
}

/** Whether the outages of the run's cluster no longer concern its clients. */
export const hasLeftCluster = (run: AddedResults): boolean =>
  askFeatures(run, (feature, result) => feature.hasLeftCluster?.(result)).includes(true);

/** Splits the path of a measure into its part of run.json, and its path within that part. */
export function splitMeasure(measure = ''): { part: string; field: string } {
  const [part, ...keys] = measure.split('.');
  return { part: part!, field: keys.join('.') };
}

export const findServiceFacts = (run: AddedResults): ServiceFacts | undefined =>
  askFeatures(run, ({ describeService }, result) => describeService?.(result))[0];

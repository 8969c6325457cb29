/** An entry of defects/. docs/reference/known-defects.md has the criteria for its labels. */

import { z } from 'zod';
import { serviceLibraries } from '../cluster/libraries/index.ts';
import { type Trait, traitNames } from './traits.ts';

/** A ticket, a pull request, a commit that has neither, or an upgrade note, as `npm run defects` names it. */
export const idSchema = z
  .string()
  .regex(/^((KAFKA|PR)-\d+|(COMMIT|NOTE)-[\da-f]{10})$/, 'must be an id such as KAFKA-17584 or PR-19881');

const release = z.string().regex(/^\d+\.\d+\.\d+$/, 'must be a release such as 3.9.2');
const sentence = z
  .string()
  .max(240)
  .regex(/^[A-Z].*\.$/, 'must begin with a capital letter, and end with a full stop');

export const settingRoles = ['broker', 'controller', 'topic', 'producer', 'consumer', 'mirror'] as const;

/** Without a `default`, a setting that is not set passes only `isSet: false`. */
const settingTest = z
  .strictObject({
    isSet: z.boolean(),
    is: z.string(),
    isNot: z.string(),
    contains: z.string(),
    /** A regular expression. It is the only test that tells upper case from lower case. */
    matches: z.string(),
    atLeast: z.number(),
    default: z.string(),
  })
  .partial()
  .refine((test) => Object.keys(test).filter((key) => key !== 'default').length === 1);

const simpleConditions = [
  z.enum(Object.keys(traitNames) as Trait[]),
  // One broker, one topic or one client must pass all of the tests.
  z.strictObject({ of: z.enum(settingRoles), settings: z.record(z.string(), settingTest) }),
  z.strictObject({
    client: z.enum(serviceLibraries),
    before: z
      .string()
      .regex(/^\d+(\.\d+)+$/)
      .optional(),
  }),
] as const;

const condition = z.union(
  [...simpleConditions, z.strictObject({ anyOf: z.array(z.union(simpleConditions)).min(2) })],
  'must be a trait, { of, settings } with one test for each setting, { client, before } or { anyOf }',
);

export const defectSchema = z
  .strictObject({
    id: idSchema,
    /** Whose version counts. `java-client` is code that all Java clients share. */
    component: z.enum([
      'broker',
      'controller',
      'producer',
      'consumer',
      'admin-client',
      'java-client',
      'mirrormaker',
    ]),
    effect: sentence,
    harm: z.enum([
      'loses-data',
      'corrupts-data',
      'stops-node',
      'stops-partition',
      'stops-group',
      'stops-transaction',
      'stops-client',
      'blocks-upgrade',
      'blocks-migration',
      'blocks-rollback',
      'other',
    ]),
    /** For a setup that meets `needs`. */
    likelihood: z.enum(['common', 'occasional', 'rare']),
    /** What ends the harm. */
    recovery: z.enum(['automatic', 'restart', 'repair']),
    /** In a `rollback`, the affected release is the one to which the cluster returns. */
    during: z.enum([
      'operation',
      'rolling-upgrade',
      'feature-upgrade',
      'rollback',
      'migration',
      'migration-rollback',
    ]),
    /** It strikes only if one side of the upgrade or rollback is older than this line, such as 3.7. */
    crossing: z
      .string()
      .regex(/^\d+\.\d+$/, 'must be a line such as 3.7')
      .optional(),
    /** A setup must meet all of them. */
    needs: z.array(condition),
    /** The first affected release of each line. 3.3.0 stands for older releases too. */
    introduced: z.array(release).min(1),
    /** The first release of each line with the fix, even if it is not released yet. */
    fixed: z.array(release),
    /** What in Kafka's code shows that these releases are affected. */
    evidence: sentence,
    /** Whose commits are the fix, if not those of `id`. Any one of them is enough. */
    fixedBy: z.array(idSchema).optional(),
    /** Further commits and upgrade notes that this entry covers. */
    related: z.array(idSchema).optional(),
    workaround: z
      .strictObject({
        advice: sentence,
        /** It needs the files, the JVM or the restarts of the nodes, or ZooKeeper. A provider keeps those. */
        needsNodeAccess: z.literal(true).optional(),
        /** Only if these values are the whole workaround, and suit every setup. */
        settings: z.partialRecord(z.enum(settingRoles), z.record(z.string(), z.string())).optional(),
      })
      .optional(),
    /** The arguments of the kafka-chaos command that has shown it. */
    experiment: z.string().optional(),
  })
  .refine(({ crossing, during }) => crossing === undefined || /upgrade$|^rollback$/.test(during), {
    path: ['crossing'],
    error: 'is only for a rolling-upgrade, a feature-upgrade or a rollback',
  })
  .refine(({ component, during }) => during === 'operation' || /^(broker|controller)$/.test(component), {
    path: ['during'],
    error: 'must be operation, unless the component is broker or controller',
  });

/** defects/about.json, which `npm run defects` writes. */
export const aboutSchema = z.strictObject({
  labels: z.literal('model-labelled'),
  /** The day of the newest commit that was read. */
  date: z.iso.date(),
  /** The last commit that was read of each branch. */
  branches: z.record(z.string(), z.string()),
  /** Oldest first. The catalogue knows nothing about any other version. */
  releases: z.array(release),
  /** How many fixes and upgrade notes were neither in the catalogue nor dismissed. */
  unclassified: z.int().min(0),
});

export type Defect = z.infer<typeof defectSchema>;
export type Condition = Defect['needs'][number];
export type SettingRole = (typeof settingRoles)[number];
export type SettingTest = z.infer<typeof settingTest>;
export type About = z.infer<typeof aboutSchema>;

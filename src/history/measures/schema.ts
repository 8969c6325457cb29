/** Building blocks of the schemas of measures, of which run.json consists. Files of older versions may lack what can be null. */
import { z } from 'zod';

/** Puts the unit before the remark on null: "Time to start the cluster, in ms; null if unknown". */
const inMs = (description: string) => description.replace(/^[^;]*/, '$&, in ms');
export const ms = (description: string) => z.number().nonnegative().describe(inMs(description));
export const msOrNull = (description: string) =>
  ms(description).nullable().default(null).describe(inMs(description));
export const count = (description: string) => z.int().nonnegative().describe(description);
export const countOrNull = (description: string) =>
  z.int().nonnegative().nullable().default(null).describe(description);

/** Findings of a checker. */
export const findings = (description: string) => countOrNull(`${description}; null if unknown`);

/** Facts that prove a state. Reports print them. */
export const evidence = z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()]));

/** @param description what happened, such as "All replicas were in sync again" */
export const recoveryStep = (description: string) =>
  z
    .number()
    .nonnegative()
    .nullable()
    .default(null)
    .describe(`Time from the first fault until ${description}, in ms; null if never`);
export const sinceMethodBegan = (description: string) =>
  countOrNull(`${description}, counted from the first step of the experiment; null if unknown`);

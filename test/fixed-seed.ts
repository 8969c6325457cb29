/** Property tests get the same inputs in every run. Set PROPERTY_SEED to another number to try new ones. */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });

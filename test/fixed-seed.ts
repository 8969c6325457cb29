/** Property tests get the same few inputs in every run. PROPERTY_SEED draws others, PROPERTY_RUNS more. */
import * as fc from 'fast-check';

const { PROPERTY_SEED = 1, PROPERTY_RUNS = 30 } = process.env;
fc.configureGlobal({ seed: Number(PROPERTY_SEED), numRuns: Number(PROPERTY_RUNS) });

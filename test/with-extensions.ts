/** Import this in a test that reads or runs experiments with the faults, steps or clients of an extension. */
import { loadExtensions } from '../src/entry/extensions.ts';

await loadExtensions();

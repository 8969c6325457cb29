/** All kinds of steps. A new one is a file beside this one, and a line here. */

export { awaitInSync } from './await-in-sync.ts';
export { awaitLoad } from './await-load.ts';
export { awaitOutput } from './await-output.ts';
export { awaitWritable } from './await-writable.ts';
export { churnTopics } from './churn-topics.ts';
export { command } from './command.ts';
export { compareInventory } from './compare-inventory.ts';
export { createTopics } from './create-topics.ts';
export { finalize } from './finalize.ts';
export { heal } from './heal.ts';
export { inject } from './inject.ts';
export { measureEnsemble } from './measure-ensemble.ts';
export { measureHeap } from './measure-heap.ts';
export { migrate } from './migrate.ts';
export { random } from './random.ts';
export { repeat } from './repeat.ts';
export { replace } from './replace.ts';
export { revert } from './revert.ts';
export { roll } from './roll.ts';
export { schedule } from './schedule.ts';
export { seed } from './seed.ts';
export { tryConfiguration } from './try-configuration.ts';
export { tryProgram } from './try-program.ts';
export { trySettings } from './try-settings.ts';
export { wait } from './wait.ts';

/**
 * Makes changes on a real cluster, and replaces their histories in test/corpus/watches:
 *
 *     node test/live/in-use/record.ts           # those without a history that gets its true answer
 *     node test/live/in-use/record.ts H3 A1     # these
 *     node test/live/in-use/record.ts all
 *
 * Each history is stored at once, so the first form resumes after Ctrl-C.
 */
import '../../plain-environment.ts';
import '../../with-extensions.ts';
import { join } from 'node:path';
import { exitStatus } from '../../../src/base/errors.ts';
import { judgeWatch, listRecordedWatches, recordWatch } from '../../corpus/watches.ts';
import { root } from '../../suites/suites.ts';
import type { Change } from './changes/change.ts';
import { changes } from './changes/index.ts';
import { listMistakesOfRun } from './judge.ts';

const words = process.argv.slice(2);
const ids = changes.map(({ id }) => id);
if (!words.every((word) => word === 'all' || ids.includes(word))) {
  console.error(`Name nothing, "all", or some of these changes:\n${ids.join(' ')}`);
  process.exit(exitStatus.usage);
}

// It connects to Docker, which a mistyped id should not wait for.
const { discardCluster, tryChange } = await import('./try-change.ts');
const folder = join(root, 'results/live-tests/in-use');

let isInterrupted = false;
process.once('SIGINT', () => {
  isInterrupted = true;
  console.log('Removing the cluster after this change, whose history is not stored.');
});

async function replay(change: Change): Promise<string[]> {
  const { run, truth } = await judgeWatch(change.id);
  return listMistakesOfRun(change, run, truth);
}

async function isWanted(change: Change): Promise<boolean> {
  if (words.length > 0) return words.includes('all') || words.includes(change.id);
  return !listRecordedWatches().includes(change.id) || (await replay(change).catch(String)).length > 0;
}

/** A history with mistakes is kept too, so that a fix of the judging can be tried on it. */
async function record(change: Change): Promise<string[]> {
  const { answer, truth, mistakes } = await tryChange(change, folder);
  // Ctrl-C also reaches the watch.
  if (isInterrupted) return ['it was interrupted'];
  if (answer.history === undefined) return [...mistakes, 'the watch left no history'];
  await recordWatch(change.id, answer.history, truth);
  const added = (await replay(change)).filter((each) => !mistakes.includes(each));
  return [...mistakes, ...added.map((each) => `in the stored history, ${each}`)];
}

const wrong: string[] = [];
for (const change of changes) {
  if (isInterrupted || !(await isWanted(change))) continue;
  console.log(`\n${change.id}: ${change.name}`);
  const mistakes = await record(change).catch((error) => [`test: ${error}`]);
  if (mistakes.length === 0) console.log(`${change.id} got its true answer.`);
  else wrong.push(change.id);
  for (const mistake of mistakes) console.log(`${change.id} differs from its true answer: ${mistake}`);
}
await discardCluster();
console.log(`\nThe table and the output of each watch are in ${folder}`);
if (wrong.length > 0) console.log(`Without their true answer: ${wrong.join(' ')}`);
// A change that failed halfway can have left its clients connected.
process.exit(wrong.length > 0 || isInterrupted ? exitStatus.failed : exitStatus.passed);

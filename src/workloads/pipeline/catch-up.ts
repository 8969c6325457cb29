/** Waits until a pipeline has done all that it will do. Until then, a missing record is late, and not lost. */
import { isDeepStrictEqual } from 'node:util';
import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import type { BodyOf } from '../../history/entry.ts';
import type { Inputs } from './inputs.ts';
import type { Outputs } from './outputs.ts';
import type { Progress } from './progress.ts';
import type { PipelineRecord, RecordFormat } from './records.ts';
import { type PipelineTopic, toPipelineRecord } from './topics.ts';

type Ending = Omit<BodyOf<'pipeline-ended'>, 'kind'>;

interface Scene {
  inputs: Inputs;
  outputs: Outputs;
  inputTopics: readonly PipelineTopic[];
  progress: Progress;
  format: RecordFormat;
  /** After this time without any output, the pipeline is stuck. */
  patienceMs: number;
  signal: AbortSignal;
}

/** A pipeline that still works after this many times the patience is behind. */
const maxPatiences = 15;
/** A retry can bring a record after later ones. It gets this share of the patience. */
const shareOfStragglers = 1 / 4;
/** So many inputs in a row take every way through a pipeline that repartitions them. */
const inputsInRow = 100;
/** Duplicates can come after the last first copy. */
const settleMs = 2_000;

/** Writes on, until a new input of each partition has come out: then the pipeline has passed all earlier ones. */
export async function catchUp(scene: Scene): Promise<Ending> {
  const { inputs, outputs, inputTopics, progress, format, patienceMs, signal } = scene;
  const [first, beganMs] = [progress.next(), performance.now()];
  inputs.write('trailing');
  const findState = async () => {
    const behind = progress.listBehind(first);
    if (behind.length === 0) return 'caught-up';
    const silenceMs = Math.min(progress.getSilenceMs(behind), performance.now() - beganMs);
    return silenceMs > patienceMs ? 'stuck' : undefined;
  };
  const state = (await waitUntil(findState, { atMostMs: maxPatiences * patienceMs, signal })) || 'behind';
  const behind = progress.listBehind(first);
  if (state === 'stuck' && !progress.hasAcknowledged(behind))
    throw new EnvironmentError(
      `${behind.join(', ')} takes no writes, so it is unknown whether it has caught up`,
    );
  // An inner step can still be stopped for a part of the records.
  const isWhole = async () => progress.listMissing().length === 0 || progress.hasRow(first, inputsInRow);
  if (state === 'caught-up') await waitUntil(isWhole, { atMostMs: patienceMs, pollMs: 250, signal });
  await inputs.pause();

  // Without an acknowledgement, and after a loss in Kafka, only the log knows whether an input exists.
  const absent = new Set(progress.listMissing());
  for (const topic of absent.size === 0 ? [] : inputTopics)
    await topic.read((record) => absent.delete(format.findInInput(toPipelineRecord(record)) ?? -1));
  for (const number of absent) progress.forget(number);
  const ending = { absent: [...absent], problems: null };
  if (state !== 'caught-up') return { ...ending, state };

  if (!(await outputs.reachEnd(patienceMs, signal))) return { ...ending, state: 'behind' };
  let missing = progress.listMissing().length;
  const hasFewer = async () => progress.listMissing().length < missing;
  while (missing > 0 && (await waitUntil(hasFewer, { atMostMs: shareOfStragglers * patienceMs, signal })))
    missing = progress.listMissing().length;
  await waitUntil(async () => false, { atMostMs: settleMs, signal });
  // The application's own transactions may still be open.
  if (!(await outputs.reachEnd(patienceMs, signal)) && missing > 0) return { ...ending, state: 'behind' };
  if (missing > 0) await outputs.searchAgain(new Set(progress.listMissing()));
  return { ...ending, state };
}

/**
 * The same for a pipeline whose outputs a function of the user checks. They are wrong only if the same problems stay for the whole
 * patience, and the pipeline then still reacts to new inputs.
 */
export async function catchUpWithCheck(scene: Scene): Promise<Ending> {
  const { inputs, outputs, inputTopics, format, patienceMs, signal } = scene;
  await inputs.pause();
  const written: (PipelineRecord & { topic: string })[] = [];
  for (const { name: topic, read } of inputTopics)
    await read((record) => written.push({ ...toPipelineRecord(record), topic }));
  let problems: string[] = [];
  let changedMs = performance.now();
  const isDecided = async () => {
    const found = format.check!(written, outputs.kept);
    if (!isDeepStrictEqual(found, problems)) [problems, changedMs] = [found, performance.now()];
    return performance.now() - changedMs > (problems.length === 0 ? settleMs : patienceMs);
  };
  const limit = { atMostMs: maxPatiences * patienceMs, pollMs: 500, signal };
  if (!(await waitUntil(isDecided, limit))) return { state: 'behind', absent: [], problems };
  if (problems.length === 0) return { state: 'caught-up', absent: [], problems };
  inputs.write('trailing');
  const reacts = await waitUntil(outputs.expectEverywhere(), { atMostMs: patienceMs, signal });
  await inputs.pause();
  return { state: reacts ? 'caught-up' : 'stuck', absent: [], problems };
}

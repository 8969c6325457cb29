/**
 * An input without output is not lost while a group of the service has yet to pass it. It can wait in a retry
 * topic, or behind a committed offset that no longer advances, although all later inputs come out.
 */
import { waitUntil } from '../../../base/promises.ts';
import { getTopic, namePartition } from '../../../model/cluster/partitions.ts';
import type { WaitingInput } from '../events.ts';
import { isAhead } from '../progress/progress.ts';
import type { ServiceParts } from './launch-service.ts';
import { openTopic, type ServiceTopic, toServiceRecord } from './topics.ts';

interface ObservedService extends ServiceParts {
  /** The topics of the inputs. */
  read: readonly ServiceTopic[];
}

const pollMs = 2_000;

/** @returns those that still wait at this time, by `performance.now()` */
export async function findWaitingInputs(service: ObservedService, untilMs: number): Promise<WaitingInput[]> {
  const { inputs, outputs, rate, patienceMs, signal } = service;
  let waiting = await listWaiting(service);
  if (waiting.length === 0) return [];
  inputs.write('trailing', rate);
  const haveMoved = async (): Promise<boolean> => {
    waiting = await listWaiting(service);
    return waiting.length === 0;
  };
  await waitUntil(haveMoved, { atMostMs: untilMs - performance.now(), pollMs, signal });
  await inputs.pause();
  // The commit of an input can be seen before its output.
  await outputs.reachEnd(patienceMs, signal);
  return waiting;
}

async function listWaiting(service: ObservedService): Promise<WaitingInput[]> {
  const missing = new Set(service.pending.listMissing());
  if (missing.size === 0) return [];
  const now = service.currentRun.getProgress();
  const inInput = service.pending.locate(missing).filter((place) => isAhead(now, place));
  const waiting = [...inInput, ...(await findInRetryTopics(service, missing))];
  return [...new Map(waiting.map((place) => [place.number, place])).values()].sort(
    (a, b) => a.number - b.number,
  );
}

/** Where these inputs wait in the topics that the service writes for itself. */
export async function findInRetryTopics(
  { currentRun, format, admin, read, wire }: ObservedService,
  numbers: ReadonlySet<number>,
): Promise<WaitingInput[]> {
  const consumed = new Set([...wire.seen.sources].map(getTopic));
  const written = new Set([...wire.traffic.values()].flatMap(({ writes }) => [...writes]));
  const places: WaitingInput[] = [];
  for (const name of consumed.intersection(written).difference(new Set(read.map((each) => each.name)))) {
    const topic = await openTopic(admin, name, 'beginning');
    await topic.read('read_uncommitted', (record, partition) => {
      for (const number of format.findInCopy(toServiceRecord(record)))
        if (numbers.has(number))
          places.push({ number, source: namePartition(name, partition), offset: record.offset });
    });
  }
  const now = currentRun.getProgress();
  return places.filter((place) => isAhead(now, place));
}

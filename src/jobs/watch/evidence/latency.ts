import { formatDuration } from '../../../base/text/words.ts';
import { computeMedianInterval } from '../../../judge/numbers/median.ts';
import type { Operation } from '../../../model/history/entry.ts';
import { nameBrokers } from '../names.ts';
import type { EvidenceContext } from './context.ts';
import { notChecked } from './finding.ts';

/** Brokers that have just started are somewhat slower, until they have compiled their code. */
const tooSlow = { factor: 3, ms: 100 };
const noticeable = { factor: 2, ms: 25 };
const recentWrites = 20;
/** A broker without a write in this time leads no probed partition. */
const leadingWithinNs = 5e9;

type TimedWrite = Pick<Operation, 'broker' | 'invokedNs' | 'completedNs'>;

export interface Latency {
  /** @param write an acknowledged write of the probe */
  add(write: TimedWrite): void;
  /** Takes the latest writes as those before the change. */
  rememberBaseline(): void;
  isTooSlow(): boolean;
  conclude(): void;
}

/** Checks that writes are as fast after the change as before it, on every broker. */
export function trackLatency({ clock, report, isWaived }: EvidenceContext): Latency {
  const recent = new Map<number, TimedWrite[]>();
  let before = new Map<number, number>();

  /** By broker, in ms. */
  const getMedians = () =>
    new Map(
      [...recent].flatMap(([broker, writes]) => {
        const isLeading = clock.now() - writes.at(-1)!.completedNs < leadingWithinNs;
        const times = writes.map(({ invokedNs, completedNs }) => (completedNs - invokedNs) / 1e6);
        return isLeading ? [[broker, computeMedianInterval(times).median] as const] : [];
      }),
    );
  const findSlower = ({ factor, ms }: typeof tooSlow) =>
    [...getMedians()]
      .map(([broker, afterMs]) => ({
        broker,
        afterMs,
        beforeMs: before.get(broker) ?? Math.max(...before.values()),
      }))
      .filter(({ beforeMs, afterMs }) => afterMs > Math.max(factor * beforeMs, beforeMs + ms))
      .sort((a, b) => b.afterMs - a.afterMs);
  const isTooSlow = () => before.size > 0 && !isWaived('latency') && findSlower(tooSlow).length > 0;

  return {
    add(write) {
      if (write.broker === undefined) return;
      recent.set(write.broker, [...(recent.get(write.broker) ?? []), write].slice(-recentWrites));
    },
    rememberBaseline() {
      before = getMedians();
    },
    isTooSlow,
    conclude() {
      const statement = 'latency';
      const measured = getMedians().size;
      if (before.size === 0 || measured === 0)
        return report(notChecked(statement, 'latency', 'no write succeeded at the end'));
      const slower = findSlower(noticeable);
      if (slower.length === 0) return report({ statement, state: 'proved', text: '' });
      const where =
        slower.length === measured ? '' : ` to ${nameBrokers(slower.map(({ broker }) => broker))}`;
      const [after, was] = [slower[0]!.afterMs, slower[0]!.beforeMs].map(formatDuration);
      const text = `writes${where} are slower after the change: the median latency rose from ${was} to ${after}`;
      report({ statement, state: isTooSlow() ? 'broken' : 'noted', text });
    },
  };
}

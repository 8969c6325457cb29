import { formatDuration } from '../../../base/text/words.ts';
import { computeMedianInterval } from '../../../judge/numbers/median.ts';
import type { Operation } from '../../../model/history/entry.ts';
import { nameBrokers } from '../names.ts';
import type { EvidenceContext } from './context.ts';
import { type Finding, notChecked } from './finding.ts';

/** A median that has grown by this factor and by this time gives a finding in this state. */
interface Rise {
  state: Finding['state'];
  factor: number;
  ms: number;
}

/** Brokers that have just started are somewhat slower, until they have compiled their code. */
const noticeable: Rise = { state: 'noted', factor: 2, ms: 25 };
/** The latency of a cluster that was slow before varies this much by itself, and so proves nothing. */
const suspicious: Rise = { state: 'unknown', factor: 1, ms: 100 };
const proven: Rise = { state: 'broken', factor: 3, ms: 100 };
const recentWrites = 20;
/** A broker without a write in this time leads no probed partition. */
const leadingWithinNs = 5e9;

type TimedWrite = Pick<Operation, 'broker' | 'invokedNs' | 'completedNs'>;

export interface Latency {
  /** @param write an acknowledged write of the probe */
  add(write: TimedWrite): void;
  /** Takes the latest writes as those before the change. */
  rememberBaseline(): void;
  /** With many brokers, the latest writes reach far back, and would hide what the last step has done. */
  forgetWrites(): void;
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
  const findSlower = ({ factor, ms }: Rise) =>
    [...getMedians()]
      .map(([broker, afterMs]) => ({
        broker,
        afterMs,
        beforeMs: before.get(broker) ?? Math.max(...before.values()),
      }))
      .filter(({ beforeMs, afterMs }) => afterMs > Math.max(factor * beforeMs, beforeMs + ms))
      .sort((a, b) => b.afterMs - a.afterMs);
  const isTooSlow = () => before.size > 0 && !isWaived('latency') && findSlower(suspicious).length > 0;

  return {
    add(write) {
      if (write.broker === undefined) return;
      recent.set(write.broker, [...(recent.get(write.broker) ?? []), write].slice(-recentWrites));
    },
    rememberBaseline() {
      before = getMedians();
    },
    forgetWrites: () => recent.clear(),
    isTooSlow,
    conclude() {
      const statement = 'latency';
      const measured = getMedians().size;
      if (before.size === 0 || measured === 0)
        return report(notChecked(statement, 'latency', 'no write succeeded at the end'));
      const rise = [proven, suspicious, noticeable].find((each) => findSlower(each).length > 0);
      if (rise === undefined) return report({ statement, state: 'proved', text: '' });
      const slower = findSlower(rise);
      const where =
        slower.length === measured ? '' : ` to ${nameBrokers(slower.map(({ broker }) => broker))}`;
      const [after, was] = [slower[0]!.afterMs, slower[0]!.beforeMs].map(formatDuration);
      const doubt = rise === suspicious ? ', but they were already too slow to tell this from chance' : '';
      const text = `writes${where} are slower after the change${doubt}: the median latency rose from ${was} to ${after}`;
      report({ statement, state: isWaived('latency') ? 'noted' : rise.state, text });
    },
  };
}

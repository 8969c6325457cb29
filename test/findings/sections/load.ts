/** The numbers in the section about failures under load. */

import { formatBytes, formatRate } from '../../../src/base/text/bytes.ts';
import { predictCatchUpMs } from '../../../src/features/load/measure/spare-capacity.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import {
  cells,
  common,
  formatSpan,
  longest,
  method,
  type Read,
  range,
  readAll,
  select,
  writes,
} from '../stored-runs.ts';
import { figure, type Traces } from '../trace.ts';

const getCatchUp = ({ load }: Run) => load!.catchUps[0]!;
const took: Read = (run) => getCatchUp(run).forMs;
/** The rule as the guide states it. The producers of these runs had caught up when the broker returned. */
const predicted: Read = (run) => predictCatchUpMs(run.load!.requested, getCatchUp(run).behindBytes!, 0);
const loadOutage: Read = ({ load }) => load!.producers.outageMs;
const requested = (runs: Run[]) => formatRate(common(runs, ({ load }) => load!.requested.bytesPerSecond));
const accepted = (runs: Run[]) => formatRate(common(runs, ({ load }) => load!.overload!.bytesPerSecond));
const behind = (runs: Run[]) => formatBytes(common(runs, (run) => getCatchUp(run).remainingBytes!));

export const loadTraces: Traces = {
  Load() {
    const loads = [30, 40, 50].map((share) => select(`load/catch-up-${share}`, 'broker-dies-at-50-percent'));
    const ratios = (runs: Run[]) =>
      formatSpan(
        readAll(runs, (run) => took(run)! / predicted(run)!),
        (ratio) => ratio.toFixed(2),
      );
    const tight = select('load/overload', 'broker-dies-at-65-percent');
    const unthrottled = select('load/experiments', 'empty-broker-unthrottled');
    const throttled = select('load/throttled', 'empty-broker-throttled');
    const shortLag = select('load/short-lag-time', 'empty-broker-throttled', {
      set: ['broker:replica.lag.time.max.ms=10000'],
    });
    const emptied = [unthrottled, throttled, shortLag];
    return {
      figures: [
        figure`| load | ${cells(loads, requested)} |`,
        figure`| predicted catch-up | ${cells(loads, (runs) => range(runs, predicted))} |`,
        figure`| measured catch-up | ${cells(loads, (runs) => range(runs, took))} |`,
        figure`| measured / predicted | ${cells(loads, ratios)} |`,
        figure`${method(...loads)}`,
        figure`accepted only ${accepted(tight)} of ${requested(tight)}, and the returning broker was still ${behind(tight)} behind`,
        figure`${method(tight)}`,
        figure`| writes of the probe unavailable | ${cells(emptied, (runs) => longest(runs, writes))} |`,
        figure`| writes of the load unavailable | ${cells(emptied, (runs) => longest(runs, loadOutage))} |`,
        figure`| catch-up of the broker | ${cells(emptied, (runs) => longest(runs, took))} |`,
        figure`${method(...emptied)}`,
      ],
      settings: ['(30 s by default)'],
      parameters: [
        'limited to 5 MB/s',
        'down for 25 s',
        'Three brokers have no headroom from two thirds',
        'At 65 % of',
        'a load of 1.5 MB/s',
        'a lag time of 10 s',
        'throttled to 3.5 MB/s',
      ],
    };
  },
};

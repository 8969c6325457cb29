import type { Feature } from '../../judge/extensions/feature.ts';
import type { ResultsExtension } from '../../judge/extensions/installed.ts';
import { job } from './checks/index.ts';
import { events } from './events.ts';
import { type MeasuredChange, measureChange, change as schema } from './measure.ts';
import { summarizeChange } from './pages/summary.ts';
import { drawChange, explainLongestOutage, showTimeline } from './pages/timeline.ts';

export const change: Feature<MeasuredChange | null> = {
  events,
  schema: schema.default(null),
  measure: measureChange,
};

export const results = {
  features: { change },
  job: {
    ...job,
    summarize: summarizeChange,
    explainWriteOutage: (run) => explainLongestOutage(run, run.change!),
    drawChange,
  },
  runSections: showTimeline,
} satisfies ResultsExtension;

declare module '../../base/extension-types.ts' {
  interface AddedResults {
    change: MeasuredChange | null;
  }
}

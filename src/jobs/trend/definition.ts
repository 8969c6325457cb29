import type { CommandDefinition } from '../../session/options/command.ts';
import { option, text } from '../../session/options/option.ts';
import { listOfModes, versions } from '../../session/options/values.ts';

export const trendCommand = {
  readsResults: true,
  summary: 'Show how results have changed from one nightly run to the next.',
  arguments: {
    '[experiment]':
      'show the result of this experiment for every night (default: one summary line per experiment)',
    '[results]': 'folder that contains one results folder per night (default: results)',
  },
  options: {
    results: text(
      '<dir>',
      'folder that contains one results folder per night; same as the [results] argument',
    ),
    db: text(
      '<file>',
      'database that keeps the measurements, even after you delete old results (default: trend.duckdb in the results folder)',
    ),
    measure: text(
      '<name>',
      'the metric to show, as named in run.json (default: the longest outage that max-outage applies to, or else produce.longestMs)',
    ),
    mode: option('<modes>', 'show only these modes, such as zk,kraft', listOfModes),
    kafka: option('<version>', 'show only this Kafka version', versions),
    svg: text('<file>', 'write a chart of the nights to this SVG file; requires the name of one experiment'),
  },
  examples: [
    'trend',
    'trend nights',
    'trend kill-leader nights --mode kraft',
    'trend kill-leader --svg trend.svg',
  ],
} satisfies CommandDefinition;

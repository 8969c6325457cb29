import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { inspect } from 'node:util';
import { maskData } from '../../base/secrets/mask-data.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { placeholder } from '../../base/secrets/names.ts';
import { readLines } from '../../base/text/read-lines.ts';
import { formatDuration, pluralize } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { ClientRole } from '../../model/cluster/libraries/library.ts';
import type { Mode, Sizes } from '../../model/cluster/mode.ts';
import { formatSettings, mergeSettings, type Settings } from '../../model/cluster/settings.ts';
import { clientRoles } from '../../model/cluster/team-client.ts';
import { createTopology } from '../../model/cluster/topology.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { describeTopic } from '../../runner/experiment/topic.ts';
import type { Workload } from '../../runner/experiment/workload.ts';
import { describeUse } from '../../runner/fault-use.ts';
import { allSteps, findStepKind } from '../../runner/method.ts';
import type { ScheduledFault } from '../../runner/steps/schedule.ts';

interface Found {
  experiment: Experiment;
  /** Those of the command line. */
  settings: Settings;
  sizes: Sizes;
}

interface Evidence {
  /** A run in which it happened. */
  run: Run;
  /** The logs of its nodes. */
  logFolder: string;
  /** In how many repetitions it happened again. */
  broken: number;
  repeats: number;
}

/** @returns the source of an experiment file, with everything that the command line had changed */
export function writeExperiment({ experiment, settings, sizes }: Found): string {
  const { name, shows, topic, workload, method, recoveryMs, expectations } = experiment;
  const { forcesOutage, allowOtherRoles, warmUpAtMostMs } = experiment;
  const {
    topic: _ofTopic,
    producer,
    consumer,
    fault: _,
    ...ofNodes
  } = mergeSettings(experiment.settings, settings);
  const changed = Object.entries(ofNodes).filter(([, values]) => Object.keys(values).length > 0);
  const input = {
    name,
    shows,
    modes: experiment.modes,
    sizes,
    topic: describeTopic(topic, mergeSettings(experiment.settings, settings)),
    workload: addClientSettings(workload, { producer, consumer }),
    settings: Object.fromEntries(changed),
    method,
    ...(workload.service && { forcesOutage, allowOtherRoles, warmUpAtMostMs }),
    // Searches keep it short, except for clients.
    recoveryMs: Math.max(recoveryMs, 4_000),
    expectations,
  };
  const whole = { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: 100 };
  const source = `export default ${inspect(maskData(input), whole)};\n`;
  const advice = `// Before you run this, replace ${placeholder} with the values that were not stored.\n`;
  return source.includes(placeholder) ? advice + source : source;
}

/** Like `--set`, the values apply to one role, and also to the applications that have their own settings. */
function addClientSettings(
  workload: Workload,
  byRole: Record<ClientRole, Readonly<Record<string, string>> | undefined>,
): Workload {
  const added = Object.fromEntries(
    clientRoles.flatMap((role) =>
      Object.entries(byRole[role] ?? {}).map(([name, value]) => [`${role}.${name}`, value]),
    ),
  );
  return {
    ...workload,
    clientSettings: { ...workload.clientSettings, ...added },
    applications: workload.applications.map((each) =>
      each.clientSettings ? { ...each, clientSettings: { ...each.clientSettings, ...added } } : each,
    ),
  };
}

const mostLines = 80;
/** Lines about dead brokers, elections, replicas in sync and truncated logs. */
const telling =
  /Fencing broker|UNCLEAN|Truncating|(Shrinking|Expanding) ISR|Leader \S*kafka-chaos-\d+-\d+ .*starts at leader epoch/;

export function writeBugReport(found: Found, { run, logFolder, broken, repeats }: Evidence): string {
  const { experiment, settings } = maskData(found);
  const { mode, kafkaVersion, cluster, faults } = run;
  // Only a watch can have an unknown mode.
  const topology = createTopology(mode as Mode, found.sizes);
  const steps = allSteps(experiment.method).flatMap((step) =>
    step.do === 'schedule'
      ? (step.faults as ScheduledFault[]).map(
          (each) =>
            `after ${formatDuration(each.atMs)}, for ${formatDuration(each.forMs)}: ${describeUse(each, topology)}`,
        )
      : (findStepKind(step).describe?.(step, topology) ?? []),
  );
  const logs = readLogs(logFolder, run);
  const at = (ms: number | null) => (ms === null ? 'never' : formatDuration(ms));
  return [
    '# A check failed',
    experiment.shows,
    broken === 0
      ? `The violation happened once, but could not be reproduced in ${pluralize(repeats, 'run')}, each on a different cluster.`
      : `The violation was reproduced in ${broken} of ${pluralize(repeats, 'run')}, each on a different cluster.`,
    '## Cluster',
    [
      `- Kafka ${kafkaVersion}, mode ${mode}, nodes: ${cluster.nodes.map(({ name }) => name).join(', ')}`,
      ...Object.entries(cluster.images).map(([name, image]) => `- ${name}: ${image}`),
      ...formatSettings({ ...settings, topic: {} }).map((setting) => `- ${setting}`),
      `- topic: ${JSON.stringify(describeTopic(experiment.topic, mergeSettings(experiment.settings, settings)))}`,
      `- acks: ${experiment.workload.acks}`,
    ].join('\n'),
    '## Faults',
    steps.map((step) => `- ${step}`).join('\n'),
    '## A run that shows the violation',
    [
      `The run started at ${run.startedAt}. The following times are relative to its start:`,
      '',
      ...faults.map(({ kind, nodes, links, injectedAtMs, healedAtMs }) =>
        `- ${at(injectedAtMs)} to ${at(healedAtMs)}: ${kind} ${[...nodes, ...links].join(', ')}`.trimEnd(),
      ),
    ].join('\n'),
    ...(logs.length === 0 ? [] : ['## Logs', ['```text', ...logs, '```'].join('\n')]),
  ].join('\n\n');
}

/** Telling lines of all nodes between the first fault and the last healing, by time. */
function readLogs(folder: string, { startedAt, faults }: Run): string[] {
  if (!existsSync(folder)) return [];
  const began = Date.parse(startedAt);
  const toTime = (ms: number) => new Date(began + ms).toISOString().replace('.', ',').slice(0, -1);
  const from = toTime(Math.min(...faults.map(({ injectedAtMs }) => injectedAtMs)));
  const to = toTime(Math.max(...faults.map(({ healedAtMs }) => healedAtMs ?? 0)) + 1_000);
  const lines = readdirSync(folder).flatMap((file) =>
    readLines(join(folder, file))
      .filter((line) => telling.test(line))
      .map((line) => ({ time: line.slice(1, 24), text: `${basename(file, '.log')} ${line}` }))
      .toArray(),
  );
  return lines
    .filter(({ time }) => time >= from && time <= to)
    .sort((a, b) => a.time.localeCompare(b.time))
    .slice(0, mostLines)
    .map(({ text }) => maskText(text));
}

/**
 * `run --explain`: finds the setting that made a client slower than the cluster, and proves it with a second
 * run in which this setting has another value.
 */

import { exitStatus, UsageError } from '../../base/errors.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { filterConclusive } from '../../judge/verdicts/outcomes.ts';
import { nameProgram } from '../../kafka/clients/index.ts';
import { parseClients } from '../../model/cluster/team-client.ts';
import type { Delay } from '../../model/history/measures/delays/schema.ts';
import { defaultProbeTimeoutMs } from '../../model/history/measures/workload.ts';
import { type Culprit, describeProof, findCulprit, formatDivision } from '../../reports/run/delays.ts';
import { isPath } from '../../runner/experiment/data-file.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { findService } from '../../session/installed.ts';
import { runSelected } from '../../session/run-selected.ts';
import type { Command, Request } from './definitions/index.ts';

/** @returns the exit status of the first run, or of the proof if that is worse */
export const explain: Command<'run'> = async (flags, terminal) => {
  if (flags.json)
    throw new UsageError(
      '--explain cannot be combined with --json; remove --json. To get the explanation as JSON, read the field "delays" in run.json',
    );
  const { status, results } = await runSelected(flags, terminal, { change: gatherEvidence(flags) });
  const runs = chooseRuns(results);
  if (flags.dryRun) {
    process.stdout.write(
      'If --explain finds a setting that delayed a client, a second run with a different value confirms the cause.\n',
    );
  }
  if (runs.length === 0) return status;
  const slowest = findSlowest(runs, flags);
  if (findService(flags) !== undefined && flags.serviceHealth === undefined)
    terminal.say('--explain leaves out the service, because it has no health check (--service-health)');
  if (slowest === undefined) process.stdout.write(`\n${formatDivision(undefined)}\n`);
  // Writes and reads of the same client often have the same culprit.
  const { run: first, delays = [] } = slowest ?? {};
  for (const delay of delays) process.stdout.write(`\n${formatDivision(delay)}\n`);
  const blamed = delays.flatMap((delay) => {
    const culprit = findCulprit(delay);
    return culprit === undefined ? [] : [{ delay, culprit, otherValue: chooseOtherValue(culprit) }];
  });
  // Only its owner can change the settings of an application.
  const isOfOthers = delays.some(({ does }) => does === 'serves');
  if (first === undefined || blamed.length === 0 || isOfOthers) return status;
  if (terminal.handleSignals().aborted) return status;

  const set = blamed.map(
    ({ delay, culprit, otherValue }) =>
      `${delay.does === 'writes' ? 'producer' : 'consumer'}:${culprit.setting}=${otherValue}`,
  );
  terminal.say(
    `\nto confirm the cause, repeating the run with ${set.map((each) => `--set ${each}`).join(' ')}`,
  );
  const { out, repeat: _, ...others } = flags;
  const changed = {
    ...others,
    set: [...(flags.set ?? []), ...set],
    ...(out !== undefined && { out: `${out}-proof` }),
  };
  const { status: proofStatus, results: proved } = await runSelected(changed, terminal, {
    only: ({ experiment, mode }) => experiment.name === first.experiment && mode === first.mode,
    change: (experiment) => gatherEvidence(flags)(keepClient(experiment, delays[0]!)),
  });
  const [proof] = chooseRuns(proved);
  if (proof === undefined) return proofStatus;
  for (const each of blamed) {
    const measuredMs = findOutageMs(proof, each.delay);
    process.stdout.write(`\n${describeProof({ ...each, measuredMs })}\n`);
  }
  return status === exitStatus.passed ? proofStatus : status;
};

/** An application that never comes back makes a run inconclusive, and needs an explanation most. */
function chooseRuns(results: readonly Result[]): Run[] {
  const all = results.flatMap((each) => each.run ?? []);
  const conclusive = filterConclusive(all);
  return conclusive.length > 0 ? conclusive : all;
}

/**
 * Brokers that run already keep their log as it is: after a `kill -9`, they would go on writing a line for
 * each request.
 */
const gatherEvidence =
  ({ cluster }: Request<'run'>) =>
  ({ workload, ...experiment }: Experiment): Experiment => ({
    ...experiment,
    workload: {
      ...workload,
      // Clients are compared with the cluster, not with another patient client.
      probeTimeoutMs: defaultProbeTimeoutMs,
      ...(cluster === undefined && { requestLog: true }),
    },
  });

/**
 * The delays of the client that lost most time to a setting, with their run: of the user's application, or of
 * the clients that the command names, if any.
 */
export function findSlowest(runs: readonly Run[], request: Request<'run'>) {
  const { client } = request;
  const nameOf = (each: string) => (isPath(each) ? nameProgram(each) : each.replace(/@.*/, ''));
  const asked =
    client === undefined || client === 'all'
      ? undefined
      : parseClients(client).map(({ library }) => nameOf(library));
  const isAsked = (delay: Delay) => {
    // Without a health check, a service has no such delays: its causes come from its records.
    if (request.serviceHealth !== undefined) return delay.does === 'serves';
    return asked === undefined || asked.includes(delay.client);
  };
  const getLostMs = (delay: Delay) => findCulprit(delay)?.ms ?? 0;
  const found = runs.flatMap((run) => run.delays.filter(isAsked).map((delay) => ({ run, delay })));
  const [slowest] = found.sort((a, b) => getLostMs(b.delay) - getLostMs(a.delay));
  if (slowest === undefined) return undefined;
  const { run, delay } = slowest;
  return { run, delays: run.delays.filter((each) => isAsked(each) && each.client === delay.client) };
}

/** Other libraries may not have the setting. */
function keepClient({ workload, ...experiment }: Experiment, { client }: Delay): Experiment {
  const applications = workload.applications.filter((each) => each.client === client);
  return { ...experiment, workload: { ...workload, applications } };
}

/** Different enough to show the effect, and allowed by the brokers: their shortest session is 6 s. */
function chooseOtherValue({ cause, value }: Culprit): number {
  const third = Math.round(value / 3);
  if (cause === 'metadata') return Math.min(5_000, third);
  return Math.max(cause === 'session' ? 6_000 : 1_000, third);
}

/** The longest outage of the same client in another run. */
function findOutageMs({ clients, groups }: Run, { client, does }: Delay): number | null {
  return (does === 'writes' ? clients[client]?.produce : groups[client])?.longestMs ?? null;
}

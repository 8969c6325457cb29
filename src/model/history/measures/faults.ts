/** When faults began, took effect and were healed. Other measures split a run at these times. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Entry, EventOf } from '../entry.ts';
import type { Fold } from './fold.ts';
import { trackLeaders } from './leaders.ts';
import { count, evidence, ms, msOrNull } from './schema.ts';
import { ceilMs } from './time.ts';

/**
 * Finds when a fault took effect: when the first process of its nodes ended in the same step, when its links
 * were damaged, or else when the effect was confirmed. The confirmation may come late: to damage the disk of
 * a broker in ZooKeeper mode, its session must expire first, and a silent link is only proved by waiting.
 */
function trackEffects() {
  /** By node, the first end of its process in the current step. */
  const ended = new Map<string, number>();
  /** By the names of the links, when they were damaged in the current step. Older histories do not say it. */
  const damaged = new Map<string, number>();
  return {
    add(entry: Entry) {
      if (entry.type !== 'event') return;
      if (entry.kind === 'phase' && entry.name === 'fault') {
        ended.clear();
        damaged.clear();
      }
      if (entry.kind === 'links-damaged') damaged.set(entry.links.join(), entry.timeNs);
      if (entry.kind === 'process' && !entry.running && !ended.has(entry.node)) {
        ended.set(entry.node, entry.timeNs);
      }
    },
    /** The first effect in the current step that may belong to a fault that is not confirmed yet. */
    candidateNs: () => ended.values().next().value ?? damaged.values().next().value,
    effectNs: ({ nodes, links, timeNs }: EventOf<'fault-injected'>) =>
      Math.min(damaged.get(links.join()) ?? timeNs, ...nodes.flatMap((node) => ended.get(node) ?? [])),
  };
}

/** Times in nanoseconds since the run began; undefined until they are reached. */
export interface Injection {
  /** The method began. Everything before is the baseline. */
  beganNs?: number;
  /** The step of the first fault began; before the first fault, the latest step. */
  stepNs?: number;
  /** The first fault took effect: the start of the recovery clock. */
  tookEffectNs?: number;
  /** The same; before the effect is confirmed, the first end of a process or damage of links in the step. */
  sinceNs?: number | undefined;
  /** The first healing began. An outage that begins later comes from restarting nodes, not from the fault. */
  firstHealedNs?: number;
  /** The latest healing or action ended. */
  lastDoneNs?: number;
}

export function trackInjection(): Fold<Injection> {
  const marks: Injection = {};
  const effects = trackEffects();
  return {
    readsOnlyEvents: true,
    add(entry) {
      if (entry.type !== 'event') return;
      effects.add(entry);
      if (entry.kind === 'phase' && entry.name === 'fault') {
        marks.beganNs ??= entry.timeNs;
        if (marks.tookEffectNs === undefined) marks.stepNs = entry.timeNs;
      }
      if (entry.kind === 'phase' && entry.name === 'healing' && marks.tookEffectNs !== undefined) {
        marks.firstHealedNs ??= entry.timeNs;
      }
      if (entry.kind === 'fault-injected') {
        marks.beganNs ??= entry.timeNs;
        marks.stepNs ??= entry.timeNs;
        marks.tookEffectNs ??= effects.effectNs(entry);
      }
      if (marks.stepNs !== undefined) marks.sinceNs = marks.tookEffectNs ?? effects.candidateNs();
      if (entry.kind === 'fault-healed') marks.firstHealedNs ??= entry.timeNs;
      if (['fault-healed', 'action', 'change-ended'].includes(entry.kind)) marks.lastDoneNs = entry.timeNs;
    },
    result: () => marks,
  };
}

/** From the effect of the first fault to `ns`, at least 0; null if either is missing or Infinity. */
export function getMsSinceEffect({ tookEffectNs }: Injection, ns = Infinity): number | null {
  return tookEffectNs === undefined || ns === Infinity ? null : ceilMs(Math.max(0, ns - tookEffectNs));
}

const fault = z.object({
  kind: z.string().describe('Name of the fault'),
  nodes: z.array(z.string()).describe('Nodes that the fault affected'),
  links: z.array(z.string()).describe('Links that the fault affected, "source->destination"'),
  injectedAtMs: ms('When the fault took effect, counted from the start of the run'),
  healedAtMs: msOrNull('When the fault was healed, counted from the start of the run; null if never'),
  leaderChanges: count(
    'Number of partition leader changes between this fault and the next one; missing if unknown',
  ).optional(),
  evidence: evidence.describe('Proof that the fault took effect'),
  healingEvidence: evidence
    .nullable()
    .describe('Proof that the fault was healed; null if the fault was never healed'),
});
export type MeasuredFault = z.output<typeof fault>;
export const faults = z.array(fault).describe('The faults, in order');

export function collectFaults(): Fold<MeasuredFault[]> {
  const found: MeasuredFault[] = [];
  const effects = trackEffects();
  const leaders = trackLeaders();
  let leaderChanges = 0;
  /**
   * The changes before the step of the latest fault: a broker that is stopped gives up its partitions before
   * it ends.
   */
  let beforeStep = 0;
  /** For each fault. */
  const changesBefore: number[] = [];
  return {
    add(entry) {
      if ((leaders.add(entry)?.replacedLeader ?? null) !== null) leaderChanges++;
      if (entry.type !== 'event') return;
      effects.add(entry);
      if (entry.kind === 'phase' && entry.name === 'fault') beforeStep = leaderChanges;
      if (entry.kind === 'fault-injected') {
        const { fault: kind, nodes, links, evidence } = entry;
        const injectedAtMs = ceilMs(effects.effectNs(entry));
        found.push({ kind, nodes, links, injectedAtMs, healedAtMs: null, evidence, healingEvidence: null });
        changesBefore.push(beforeStep);
      } else if (entry.kind === 'fault-healed') {
        // Older histories do not name the nodes: of two faults of a kind the later one is healed first.
        const healed = found.findLast(
          ({ kind, healedAtMs, nodes, links }) =>
            kind === entry.fault &&
            healedAtMs === null &&
            isDeepStrictEqual(nodes, entry.nodes ?? nodes) &&
            isDeepStrictEqual(links, entry.links ?? links),
        );
        if (healed === undefined) return;
        healed.healedAtMs = ceilMs(entry.timeNs);
        healed.healingEvidence = entry.evidence;
      }
    },
    result: () =>
      found.map((fault, index) => ({
        ...fault,
        ...(leaders.isKnown() && {
          leaderChanges: (changesBefore[index + 1] ?? leaderChanges) - changesBefore[index]!,
        }),
      })),
  };
}

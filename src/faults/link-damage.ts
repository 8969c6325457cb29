/**
 * Damages links: refuses their connections, or changes what passes. Pings over the links prove the effect.
 */

import { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import type { Need } from '../model/cluster/abilities/index.ts';
import type { Direction, Toxic } from '../model/cluster/abilities/network.ts';
import type { Switches } from '../model/cluster/abilities/switches.ts';
import { type Cluster, withAbilities } from '../model/cluster/cluster.ts';
import { type PingOptions, type PingResult, pingRequest } from '../model/cluster/ping.ts';
import { findNode, isService, type Link } from '../model/cluster/topology.ts';
import type { Evidence } from '../model/history/entry.ts';
import { droppedSyns } from '../model/history/fault-effects.ts';
import { applyDamage } from './damage.ts';
import { type ActiveFault, defineFault, type Fault, type FaultContext } from './fault.ts';

export const direction = z
  .enum(['requests', 'answers', 'both'])
  .default('answers')
  .describe(
    'which traffic is affected: requests (sent by the side that opened the connection), answers (the responses to those requests) or both',
  );

export interface LinkDamage {
  /** The effect on each link as a sentence for error messages, such as "connections are refused". */
  effect: string;
  how:
    | { does: 'refuse' }
    | { does: 'silence'; direction: Direction }
    | { does: 'add toxic'; toxic: Toxic; direction: Direction }
    | { does: 'lose packets'; percent: number; direction: Direction };
  ping: PingOptions;
  /**
   * Whether a ping can show the effect, judging by the result before the damage. By default, any answer is
   * enough.
   */
  canProve?(before: PingResult): boolean;
  /** Describes the effect if a ping result shows it. `before` is the result before the damage. */
  findEffect(result: PingResult, before: PingResult): string | undefined;
}

export interface LinkFault<Kind extends string = string, Parameters extends z.ZodObject = z.ZodObject>
  extends Fault<Kind, 'links', Parameters> {
  damage(parameters: z.output<Parameters>): LinkDamage;
}

/** Defines a fault of links whose damage depends only on its parameters. */
export function linkFault<const Kind extends string, Parameters extends z.ZodObject>(options: {
  kind: Kind;
  summary: string;
  /** Besides pings. */
  needs: 'links' | 'toxics' | 'packets';
  needsFor?(): readonly Need[];
  parameters: Parameters;
  damage(parameters: z.output<Parameters>): LinkDamage;
}): LinkFault<Kind, Parameters> {
  const { damage, needs, ...rest } = options;
  const fault = defineFault({
    ...rest,
    target: 'links',
    // A cut link causes a timeout. The other damage slows a link down, and its latency is measured.
    demands: { active: needs === 'links' ? 'idle' : 'calm', healing: 'calm' },
    needs: [needs, 'pings'],
    inject: (context, links, parameters) => damageLinks(context, links, damage(parameters)),
  });
  return { ...fault, damage };
}

export const defaultPing = { timeoutMs: 500, idleMs: 20, request: pingRequest };

/**
 * Damages all links at the same time, and proves the effect on each. Some links cannot prove it: a ZooKeeper
 * follower does not answer its peers, and an answer without bytes has no measurable speed. For these links
 * the evidence is what the cluster knows of its links.
 */
export async function damageLinks(
  { cluster, signal, onDamage }: FaultContext<'pings'>,
  links: readonly Link[],
  { effect, how, ping, findEffect, canProve = hasAnswer }: LinkDamage,
): Promise<ActiveFault & { on(): Promise<void>; off(): Promise<void> }> {
  const switches = createSwitches(cluster, links, how);
  const before = await cluster.pings.links(links, ping);
  for (const [index, { answer }] of before.entries()) {
    if (answer === 'refused') {
      throw new EnvironmentError(
        `${links[index]!.name} already refuses connections, so the effect of this fault cannot be proved`,
      );
    }
  }
  const inspect = async (some: readonly Link[]) => {
    const [results, damaged] = await Promise.all([
      cluster.pings.links(some, ping),
      cluster.links?.damaged() ?? new Map<string, string>(),
    ]);
    return some.map((link, index) => {
      const [result, earlier] = [results[index]!, before[links.indexOf(link)]!];
      return {
        link,
        result,
        earlier,
        effect: findEffect(result, earlier),
        knownState: damaged.get(link.name),
      };
    });
  };
  /** Links whose healing is proved. They are not pinged again: many pings at once make each other slow. */
  const healed: Evidence = {};
  const active = await applyDamage(signal, {
    effect: `${effect}: ${links.map(({ name }) => name).join(', ')}`,
    async apply() {
      await switches.on();
      onDamage?.(links);
    },
    async proveEffect() {
      const evidence: Evidence = {};
      for (const { link, earlier, effect, knownState } of await inspect(links)) {
        const fact =
          effect ??
          (canProve(earlier) || knownState === undefined
            ? undefined
            : `${knownState}, according to ${cluster.links?.witness}`);
        if (fact === undefined) return undefined;
        evidence[link.name] = fact;
      }
      const dropsSyns =
        how.does === 'lose packets' && how.percent === 100 && links.some(({ source }) => isService(source));
      return { ...evidence, ...(dropsSyns && droppedSyns) };
    },
    undo: switches.off,
    async proveHealed() {
      const left = links.filter(({ name }) => healed[name] === undefined);
      for (const { link, result, earlier, effect, knownState } of await inspect(left)) {
        const acceptsConnections = result.answer !== 'refused';
        // Only the leader of a ZooKeeper ensemble answers its peers. A server that lost its leadership is
        // healthy but silent.
        const isFollowerNow =
          link.service === 'zookeeper-peer' && result.answer === 'silent' && knownState === undefined;
        const isHealed =
          hasAnswer(earlier) && !isFollowerNow
            ? hasAnswer(result) && !(canProve(earlier) && effect !== undefined)
            : acceptsConnections;
        // A dead process does not answer, so only the proxy can be checked.
        if (!isHealed && !(acceptsConnections && (await isDead(cluster, link)))) continue;
        healed[link.name] = result.answer === 'bytes' ? 'answers' : result.answer;
      }
      return links.every(({ name }) => healed[name] !== undefined) ? healed : undefined;
    },
  });
  return { ...active, ...switches };
}

function createSwitches(cluster: Cluster, links: readonly Link[], how: LinkDamage['how']): Switches {
  switch (how.does) {
    case 'refuse':
      return withAbilities(cluster, 'links').links.refuse(links);
    case 'silence':
      return withAbilities(cluster, 'links').links.silence(links, how.direction);
    case 'add toxic':
      return withAbilities(cluster, 'toxics').toxics.add(links, how.toxic, how.direction);
    case 'lose packets':
      return withAbilities(cluster, 'packets').packets.lose(links, how.percent, how.direction);
  }
}

/** Some requests are answered with bytes, others with a closed connection. */
function hasAnswer({ answer }: PingResult): boolean {
  return answer === 'bytes' || answer === 'closed';
}

export function hasBytes({ answer }: PingResult): boolean {
  return answer === 'bytes';
}

/** When the first bytes arrived, or the connection closed. */
export function getAnswerMs({ firstMs, closedMs }: PingResult): number | null {
  return firstMs ?? closedMs;
}

export async function isDead(cluster: Cluster, { destination }: Link): Promise<boolean> {
  const node = findNode(cluster.topology, destination);
  if (!cluster.isMember(node)) return true;
  const state = await cluster.processes?.state(node);
  return state !== undefined && (!state.running || state.paused);
}

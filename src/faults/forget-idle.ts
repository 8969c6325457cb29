/**
 * Forgets idle connections, like a load balancer, a firewall or a NAT gateway that drops their packets
 * without a reset. The client notices nothing until its next request gets no response.
 */
import { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import type { PingResult } from '../model/cluster/ping.ts';
import { applyDamage, type Facts } from './damage.ts';
import { defineFault } from './fault.ts';
import { defaultPing, hasBytes, isDead } from './link-damage.ts';

/** These clients measure the cluster. They keep spare connections, whose loss would look like its outage. */
const measuringClients = /^kafka-chaos(-(probe|reader|admin-probe|load|zone-.+|.+-observer))?$/;
/** The proxy starts its timer a little after the ping has connected. */
const marginMs = 300;

const fault = defineFault({
  kind: 'forget-idle',
  summary:
    'silently drops the requests of connections that have been idle; healed by closing those connections',
  target: 'links',
  needs: ['idleConnections', 'pings'],
  parameters: z.strictObject({
    idleMs: z
      .int()
      .min(1_000)
      .max(60_000)
      .default(6_000)
      .describe('a connection is forgotten when its client has sent nothing for this time, in ms'),
  }),
  async inject({ cluster, signal, onDamage }, links, { idleMs }) {
    const pingNew = (): Promise<PingResult[]> =>
      cluster.pings.links(links, { ...defaultPing, timeoutMs: 2_000 });
    const waitMs = idleMs + marginMs;
    const pingIdle = (): Promise<PingResult[]> =>
      cluster.pings.links(links, { ...defaultPing, waitMs, timeoutMs: waitMs + defaultPing.timeoutMs });
    const describeLinks = (fact: string): Facts => Object.fromEntries(links.map(({ name }) => [name, fact]));

    const broken = links[(await pingNew()).findIndex((result) => !hasBytes(result))];
    if (broken !== undefined)
      throw new EnvironmentError(
        `${broken.name} does not respond, so the effect of this fault cannot be proved; choose other links`,
      );
    const switches = cluster.idleConnections.forget(links, idleMs, measuringClients);
    return await applyDamage(signal, {
      effect: `connections get no response after ${idleMs} ms without a request`,
      timeoutMs: 30_000 + 2 * idleMs,
      async apply() {
        await switches.on();
        onDamage?.(links);
      },
      async proveEffect() {
        const areIdleSilent = (await pingIdle()).every(({ answer }) => answer === 'silent');
        if (!areIdleSilent || !(await pingNew()).every(hasBytes)) return undefined;
        return { 'idle ms': idleMs, ...describeLinks('new connections get a response, idle ones do not') };
      },
      undo: switches.off,
      async proveHealed() {
        const facts: Facts = {};
        for (const [index, result] of (await pingIdle()).entries()) {
          const link = links[index]!;
          if (!hasBytes(result) && !(await isDead(cluster, link))) return undefined;
          facts[link.name] = hasBytes(result) ? 'idle connections get a response' : result.answer;
        }
        return facts;
      },
    });
  },
});

export const forgetIdle = { ...fault, defaultTarget: { from: 'clients', to: { allOf: 'broker' } } as const };

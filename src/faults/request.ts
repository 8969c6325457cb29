/**
 * Loses, delays, repeats or refuses single requests. The worst bugs of clients need no broken broker, only
 * one lost answer at the wrong moment.
 */

import { sum } from 'd3-array';
import { UsageError } from '../base/errors.ts';
import { nameApi, type RequestReport } from '../model/cluster/requests.ts';
import { isService, serviceCommand } from '../model/cluster/topology.ts';
import { applyDamage, type Facts, skipFault } from './damage.ts';
import { defineFault, NoEffectError } from './fault.ts';
import {
  createRule,
  describeRule,
  isClientOfRun,
  listErrorConditions,
  requestParameters,
} from './request-rule.ts';

/** Consumers commit only every five seconds, and clients pause after errors. */
const hitWithinMs = 30_000;
/** For a request that a client may never send. */
const mayHitWithinMs = 10_000;

const fault = defineFault({
  kind: 'request',
  summary: 'drops, delays, repeats or rejects requests or responses; healed by forwarding all requests again',
  target: 'links',
  needs: ['requests'],
  parameters: requestParameters,
  describe: describeRule,
  sparesService: ({ client }) => isClientOfRun(client),
  explainHarm: ({ client, group }) =>
    client === 'service' && group === undefined
      ? 'the proxy cannot tell the requests of your service from those of your other clients'
      : undefined,
  async inject(context, allLinks, parameters) {
    const { cluster, userService, signal, onDamage } = context;
    const { api, do: action, times, delayMs = 0, waits = action !== 'old-answer' } = parameters;
    // Beside these links, those of the other clients may carry TLS.
    const hasServiceLinks = allLinks.some(({ source }) => isService(source) && source !== serviceCommand);
    const links = allLinks.filter(({ source, service }) =>
      hasServiceLinks && parameters.client === 'service'
        ? isService(source)
        : !service.startsWith('zookeeper'),
    );
    if (links.length === 0)
      throw new UsageError(
        'request: links to ZooKeeper carry no Kafka requests; choose links to brokers or controllers',
      );
    const { client, mayMiss, topic, group } = parameters;
    const wanted = { apis: [api].flat(), isRejected: action === 'error', mayMiss, topic, group };
    const aim = (client === 'service' && userService?.aimRequests?.(wanted)) || {};
    if ('obstacle' in aim) return skipFault(`a rejected ${api} request`, aim.obstacle);
    const { rule, clients } = await createRule(context, { ...parameters, ...aim });
    const switches = cluster.requests.add(links, rule);
    const apis = wanted.apis.join(', ');
    const what = `${parameters.error ?? action} for ${apis}`;

    let tallies: Tally[] = [];
    let reports: RequestReport[] = [];
    const read = async () => {
      // A dead node of an attached cluster has no proxy.
      reports = (await switches.readReports()).filter(Boolean);
      tallies = clients.map((client, index) =>
        addUp(
          client,
          reports.map((report) => report.tallies[index]!),
        ),
      );
    };
    const isHit = ({ matched, done }: Tally) => (times === undefined || !waits ? matched > 0 : done >= times);
    const explainMiss = () => {
      const missed = tallies.filter((tally) => !isHit(tally));
      const counts = missed.map(({ client, done }) => `${done} from ${client}`).join(', ');
      return [
        `${what} affected too few requests (${counts})`,
        ...listErrorConditions(parameters),
        `the proxy forwarded these requests: ${listPassed(reports)}`,
      ].join('; ');
    };

    // A service that writes in batches sends its next request only with the next batch.
    const batchesMs = 2 * (userService?.getBatchMs?.() ?? 0);
    const missedAtMs = parameters.mayMiss ? performance.now() + mayHitWithinMs + batchesMs : Infinity;
    const active = await applyDamage(signal, {
      effect: what,
      timeoutMs: hitWithinMs + batchesMs + (times ?? 1) * (delayMs + 1_000),
      async apply() {
        await switches.on();
        onDamage?.(allLinks);
      },
      async proveEffect() {
        const facts = {
          request: what,
          action,
          api: apis,
          ...(parameters.error !== undefined && { error: parameters.error }),
          ...(client === 'service' && { of: 'service' }),
        };
        if (!waits) return facts;
        await read();
        const isDone = tallies.every(isHit) || performance.now() > missedAtMs;
        return isDone ? { ...facts, ...describe(tallies) } : undefined;
      },
      explainMiss,
      async undo() {
        await read().catch(() => {});
        await switches.off();
      },
      proveHealed: async () => describe(tallies),
    });
    return {
      ...active,
      async awaitHealed() {
        // A library may do without such requests, which is a result, too.
        if (!tallies.some(isHit) && !parameters.mayMiss) throw new NoEffectError(explainMiss());
        return await active.awaitHealed();
      },
    };
  },
});

export const request = { ...fault, defaultTarget: { from: 'clients', to: { allOf: 'broker' } } as const };

type Tally = RequestReport['tallies'][number] & { client: string };

const addUp = (client: string, tallies: RequestReport['tallies']): Tally => ({
  client,
  matched: sum(tallies, ({ matched }) => matched),
  done: sum(tallies, ({ done }) => done),
  first: tallies.flatMap(({ first }) => first ?? []).sort((a, b) => a.atMs - b.atMs)[0] ?? null,
});

/** "java": "2 times, first Produce v11 from kafka-chaos-java at 12:00:01.250 UTC". */
const describe = (tallies: readonly Tally[]): Facts =>
  Object.fromEntries(
    tallies.map(({ client, matched, first }) => {
      if (first === null) return [client, 'never'];
      const time = new Date(first.atMs).toISOString().slice(11, 23);
      const count = matched === 1 ? 'once:' : `${matched} times, first`;
      return [client, `${count} ${nameApi(first.api)} v${first.version} from ${first.client} at ${time} UTC`];
    }),
  );

/** "Produce, Metadata from kafka-chaos-java; Fetch from billing". */
function listPassed(reports: readonly RequestReport[]): string {
  const byClient = Map.groupBy(
    reports.flatMap(({ passed }) => Object.entries(passed)),
    ([client]) => client,
  );
  const lists = Array.from(byClient, ([client, all]) => {
    const apis = new Set(all.flatMap(([, counts]) => Object.keys(counts).map((key) => nameApi(Number(key)))));
    return `${[...apis].join(', ')} from ${client || 'a client without an id'}`;
  });
  return lists.join('; ') || 'none';
}

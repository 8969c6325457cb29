import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findLinks, type LinkTarget } from '../../../src/model/cluster/link-targets.ts';
import { modes } from '../../../src/model/cluster/mode.ts';
import { findCandidates, targetRoles } from '../../../src/model/cluster/targets.ts';
import { clients, createTopology, type Topology } from '../../../src/model/cluster/topology.ts';

const node = (name: string) => ({ node: name });
const linksIn = (target: LinkTarget, topology: Topology) =>
  findLinks(target, topology, (each) => findCandidates(each, topology));

describe('in every topology', () => {
  const topologies = fc
    .record({ mode: fc.constantFrom(...modes), size: fc.integer({ min: 2, max: 6 }) })
    .map(({ mode, size }) => createTopology(mode, { brokers: size, controllers: size, zookeepers: size }));
  const withNodes = topologies.chain((topology) =>
    fc.record({
      topology: fc.constant(topology),
      one: fc.constantFrom(...topology.nodes),
      other: fc.constantFrom(...topology.nodes),
    }),
  );

  test('an isolation cuts only links between isolated and other nodes', async () => {
    await fc.assert(
      fc.property(withNodes, fc.boolean(), ({ topology, one, other }, withClients) => {
        const isolated = new Set([one.name, other.name]);
        const target: LinkTarget = { isolate: { any: 2, of: 'broker' }, clients: withClients };
        const cut = new Set(findLinks(target, topology, () => [one, other]));
        for (const link of topology.links) {
          const crosses = isolated.has(link.source) !== isolated.has(link.destination);
          expect(cut.has(link)).toBe(crosses && (withClients || link.source !== clients));
        }
      }),
    );
  });

  test('the links between two nodes are those of both directions, in any order', async () => {
    await fc.assert(
      fc.property(withNodes, ({ topology, one, other }) => {
        const [a, b] = [node(one.name), node(other.name)];
        const between = new Set(linksIn({ between: a, and: b }, topology));
        expect(new Set(linksIn({ between: b, and: a }, topology))).toEqual(between);
        const ways = [...linksIn({ from: a, to: b }, topology), ...linksIn({ from: b, to: a }, topology)];
        expect(new Set(ways)).toEqual(between);
      }),
    );
  });

  test('in a bridge or a ring, every node still reaches a member of its role', async () => {
    await fc.assert(
      fc.property(topologies, fc.constantFrom(...targetRoles), fc.boolean(), (topology, role, isRing) => {
        const members = new Set(findCandidates({ allOf: role }, topology).map(({ name }) => name));
        fc.pre(members.size > 2);
        const cut = new Set(linksIn(isRing ? { ring: role } : { bridge: role }, topology));
        const within = topology.links.filter(
          (link) => members.has(link.source) && members.has(link.destination),
        );
        const left = new Set(within.filter((link) => !cut.has(link)).map(({ source }) => source));
        expect([...cut].every((link) => within.includes(link))).toBe(true);
        expect(left).toEqual(new Set(within.map(({ source }) => source)));
      }),
    );
  });
});

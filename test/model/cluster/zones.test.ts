import { expect, test } from 'vitest';
import { nodeProperties } from '../../../src/drivers/docker/configuration.ts';
import { findLinks, type LinkTarget } from '../../../src/model/cluster/link-targets.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { findCandidates, validateNodeTarget } from '../../../src/model/cluster/targets.ts';
import { createTopology, isBetweenZones, linkNodes } from '../../../src/model/cluster/topology.ts';
import { zonesSchema } from '../../../src/model/cluster/zones.ts';

const three = createTopology('kraft', { ...defaultSizes, zones: 3 });
const linksOf = (target: LinkTarget) =>
  findLinks(target, three, (each) => findCandidates(each, three)).map(({ name }) => name);

test('spreads the nodes of each role evenly, or as the user says', () => {
  expect(findCandidates({ zone: 'b' }, three).map(({ name }) => name)).toEqual(['controller-2', 'broker-2']);
  const uneven = createTopology('kraft', {
    ...defaultSizes,
    brokers: 4,
    zones: { brokers: 'ab', controllers: 'aab' },
  });
  expect(uneven.nodes.map(({ rack }) => rack).join('')).toBe('aababab');
});

test.each([1, 10, 2.5, { brokers: 'a b' }, { broker: 'ab' }])('refuses %j as zones', (zones) => {
  expect(zonesSchema.safeParse(zones).success).toBe(false);
});

test('a zone that does not exist cannot be a target', () => {
  expect(validateNodeTarget({ zone: 'd' }, three, 3)).toBe('there is no zone "d"; the zones are a, b, c');
  expect(validateNodeTarget({ zone: 'a' }, createTopology('kraft', defaultSizes), 3)).toMatch('has no zones');
});

test('the clients in a zone are cut off with it, and stay connected to its brokers', () => {
  const cut = linksOf({ isolate: { zone: 'a' }, clients: false });
  expect(cut).toContain('clients-a->broker-2');
  expect(cut).toContain('clients-b->broker-1');
  expect(cut).not.toContain('clients-a->broker-1');
  expect(cut).not.toContain('clients->broker-1');
  expect(linksOf({ isolate: { zone: 'a' }, clients: true })).toContain('clients->broker-1');
  expect(linksOf({ zone: 'a' })).toEqual(linksOf({ isolate: { zone: 'a' }, clients: true }));
  expect(linksOf({ from: 'clients', to: { zone: 'a' } })).toEqual([
    ...['clients->broker-1', 'clients-a->broker-1', 'clients-b->broker-1', 'clients-c->broker-1'],
  ]);
});

test('only links between two zones have a distance', () => {
  const distant = three.links.filter((link) => isBetweenZones(three, link)).map(({ name }) => name);
  expect(distant).toContain('broker-1->broker-2');
  expect(distant).toContain('clients-a->broker-2');
  expect(distant).not.toContain('broker-1->controller-1');
  expect(distant).not.toContain('clients-a->broker-1');
  expect(distant).not.toContain('clients->broker-1');
});

test('racks of a cluster that runs already bring no clients in zones', () => {
  const { links } = linkNodes('kraft', three.nodes, () => 9092);
  expect(links.some(({ source }) => source.startsWith('clients-'))).toBe(false);
});

test('a broker knows its rack, and advertises an address to the clients of each zone', () => {
  const clientPorts = new Map(three.links.map(({ name, port }) => [name, port + 30_000]));
  const properties = nodeProperties(three.nodes[4]!, { topology: three, settings: {}, clientPorts });
  expect(properties).toMatch(/^broker\.rack=b$/m);
  expect(properties).toMatch(
    'CLIENT_A://127.0.0.1:39405,CLIENT_B://127.0.0.1:39505,CLIENT_C://127.0.0.1:39605',
  );
  expect(properties).toMatch('CLIENT_C:PLAINTEXT,REPLICATION:PLAINTEXT');
  const ports = new Set(three.links.map(({ port, destination }) => `${destination} ${port}`));
  expect(ports.size).toBe(new Set(three.links.map(({ port }) => port)).size);
});

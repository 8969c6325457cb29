/** The hosts that may get test records: this machine, its containers, and those that the user has named. */
import { lookup } from 'node:dns/promises';
import { BlockList, isIP, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { z } from 'zod';

export const anyHost = '*';

export const allowedHost = z.union(
  [z.literal(anyHost), z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6(), z.string().regex(/^\w[\w.-]*$/)],
  { error: 'must be a host name, an IP address or a range such as 10.1.0.0/16, without a port' },
);

/** As Docker and Podman name the bridges of their networks. */
const containerBridge = /^(docker\d+|br-[\da-f]{12}|(cni-)?podman\d+)$/;
/** A connection to an unspecified address reaches this machine, too. */
const ownRanges = ['127.0.0.0/8', '::1', '0.0.0.0', '::'];

/** @returns a function that tells whether all addresses of a host are allowed */
export function allowHosts(hosts: readonly string[]): (host: string) => Promise<boolean> {
  const allowed = new BlockList();
  const allow = (range: string): void => {
    const [address, prefix] = range.split('/') as [string, string?];
    if (prefix === undefined) allowed.addAddress(address, getFamily(address));
    else allowed.addSubnet(address, Number(prefix), getFamily(address));
  };
  const isListed = (address: string): boolean => allowed.check(address, getFamily(address));
  return async (host) => {
    if (hosts.includes(anyHost)) return true;
    const addresses = await resolve(host);
    // Names can get further addresses during a night, and containers further networks.
    if (!addresses.every(isListed)) {
      const named = await Promise.all(hosts.map((each) => (each.includes('/') ? each : resolve(each))));
      for (const range of [...ownRanges, ...listLocalRanges(), ...named.flat()]) allow(range);
    }
    return addresses.every(isListed);
  };
}

const getFamily = (address: string): 'ipv4' | 'ipv6' => (isIPv6(address) ? 'ipv6' : 'ipv4');

/** @returns no address for an unknown name, which nothing can reach */
async function resolve(host: string): Promise<string[]> {
  if (isIP(host) !== 0) return [host];
  return (await lookup(host, { all: true }).catch(() => [])).map(({ address }) => address);
}

const listLocalRanges = (): string[] =>
  Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) =>
    // All interfaces have the same link-local range, which is the only one with a scope.
    addresses.map(
      ({ address, cidr, scopeid }) => (containerBridge.test(name) && !scopeid && cidr) || address,
    ),
  );

/**
 * Breaks DNS for a node, like an overloaded or unreachable DNS server. Open connections are not affected, and
 * the JVM caches names, so Kafka notices nothing until it has to connect again.
 */
import { injectEach } from './damage.ts';
import { breakLookups, dnsParameters } from './dns-damage.ts';
import { defineFault } from './fault.ts';

export const dns = defineFault({
  kind: 'dns',
  summary: "makes the node's DNS lookups time out, fail or take longer; healed by restoring DNS",
  target: 'nodes',
  needs: ['dns'],
  needsFor: ({ lookups }) =>
    (({ 'time-out': [], fail: ['failedLookups'], slow: ['slowLookups'] }) as const)[lookups],
  parameters: dnsParameters,
  inject: ({ cluster, signal }, nodes, damage) =>
    injectEach(nodes, (node) => breakLookups(signal, cluster.dns.getResolver(node), node.name, damage)),
});

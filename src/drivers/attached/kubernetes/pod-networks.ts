/** The networks of pods. A pod keeps its network, and the rules in it, when its container restarts. */
import { splitAddress } from '../../../model/cluster/access.ts';
import type { PingResult } from '../../../model/cluster/ping.ts';
import { formatLookupCommand, formatPingCommand } from '../../docker/host-program.ts';
import { unreachable } from '../ask.ts';
import type { NodeNetworks } from '../node-networks.ts';
import { guardProgram, type PodContext } from './pod-context.ts';
import { runScript } from './scripts.ts';

/** Every Kubernetes has this service. As in the names of Kafka's pods, a search domain completes the name. */
const knownName = 'kubernetes.default.svc';

export function reachPodNetworks(context: PodContext): NodeNetworks {
  const { kubectl, pods, helpers, places } = context;
  const findPod = (node: string) => pods.get(places.get(node)!.name);
  const start = (node: string, command: readonly string[]) =>
    helpers.start(places.get(node)!, 'network', command);
  const readResult = async (node: string, command: readonly string[]) => {
    const program = await start(node, command);
    return JSON.parse(await program.readFirstLine().finally(program.end));
  };
  return {
    async readAddresses(node) {
      const address = findPod(node)?.status.podIP;
      return new Map(address === undefined ? [] : [['pods', address]]);
    },
    async identify(node) {
      const pod = findPod(node);
      return pod?.metadata.deletionTimestamp
        ? undefined
        : pod?.status.podIP && `${pod.metadata.uid} ${pod.status.podIP}`;
    },
    pingFrom: (node, pings, times) => readResult(node, formatPingCommand(pings, times)),
    // Without a helper, so that controllers can be checked in every cluster.
    async pingInside(node, { address, request }, { timeoutMs }) {
      const { host, port } = splitAddress(address);
      const escaped = request.toString('hex').replaceAll(/../g, '\\x$&');
      const args = [host, String(port), escaped, String(timeoutMs / 1_000)];
      const answer = await runScript(kubectl, places.get(node)!, 'ping', ...args).catch(() => '');
      return answer === '' ? unreachable : { ...unreachable, answer: answer as PingResult['answer'] };
    },
    lookUp: (node, timeoutMs) => readResult(node, formatLookupCommand(knownName, timeoutMs)),
    async holdRules(node, rules) {
      const program = await start(node, ['packets', ...rules]);
      let lost = 0;
      program.onLine((line) => {
        lost = JSON.parse(line).lost;
      });
      await program.readFirstLine();
      const { end } = guardProgram(context, places.get(node)!, program, 'the network fault');
      return { countLost: async () => lost, release: end };
    },
    start: async (node, command) =>
      guardProgram(context, places.get(node)!, await start(node, command), 'the proxy'),
  };
}

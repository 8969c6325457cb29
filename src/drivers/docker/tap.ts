import { nameErrorCode } from '../../kafka/requests/client-errors.ts';
import type { Wire } from '../../model/cluster/abilities/network.ts';
import { nameApi } from '../../model/cluster/requests.ts';
import { findBroker, type Topology } from '../../model/cluster/topology.ts';
import type { WireEventBody } from '../../model/cluster/wire.ts';
import type { Proxies } from './proxies.ts';

/** The tap has Kafka's numbers where a history has names. */
interface NumberedEvent {
  api?: number;
  outcome?: number | string;
  broker?: number | string;
}

/** No fault can select it, so `nameApi` does not know it. */
const saslHandshake = 17;

/** The API of the tap on the links of a service (compose/fault-tools/toxiproxy/tap.go). */
export function readTap(topology: Topology, { callTap }: Pick<Proxies, 'callTap'>): Wire['take'] {
  const addNames = (event: NumberedEvent): WireEventBody => {
    const { api, outcome, broker } = event;
    return {
      ...event,
      ...(api !== undefined && { api: api === saslHandshake ? 'SaslHandshake' : nameApi(api) }),
      ...(typeof outcome === 'number' && { outcome: outcome === 0 ? 'ok' : nameErrorCode(outcome) }),
      ...(typeof broker === 'number' && { broker: findBroker(topology, broker).name }),
    } as WireEventBody;
  };
  return async (step) => {
    const { nowNs, events } = (await callTap({ step })) as { nowNs: number; events: NumberedEvent[] };
    return { nowNs, events: events.map(addNames) };
  };
}

/** The faults of a service, of its store and of its requests. A correct service survives any mix of them. */
import { findEndpoint } from '../../features/service/endpoint.ts';
import type { Service } from '../../features/service/run/experiment/service.ts';
import type { BrokerError } from '../../model/cluster/broker-errors.ts';
import type { Api } from '../../model/cluster/requests.ts';
import type { CheckedUse } from '../../runner/fault-use.ts';

type Rule = CheckedUse['with'];

const delay: Rule = { do: 'delay-answer', delayMs: 2_000 };
const hang: Rule = { do: 'lose-request', connection: 'hangs' };
const loseAnswer: Rule = { do: 'lose-answer', times: 1 };
/** Use only errors that a failover or a rebalance causes: after other errors, a client may give up. */
const reject = (error: BrokerError): Rule => ({ do: 'error', error });

const aimAt = (api: Api[], ...rules: Rule[]): CheckedUse[] =>
  rules.map((rule) => ({
    fault: 'request',
    target: { from: 'clients', to: { allOf: 'broker' } },
    // Not every service sends every request.
    with: { api, ...rule, client: 'service', waits: false, mayMiss: true },
  }));

const ofProducer = aimAt(
  ['Produce'],
  hang,
  loseAnswer,
  reject('NOT_LEADER_OR_FOLLOWER'),
  reject('NOT_ENOUGH_REPLICAS'),
);
const ofConsumer = [
  ...aimAt(['OffsetCommit', 'EndTxn'], hang, loseAnswer, reject('COORDINATOR_LOAD_IN_PROGRESS')),
  ...aimAt(['OffsetCommit', 'EndTxn'], { ...reject('NOT_COORDINATOR'), times: 1 }),
  ...aimAt(['Heartbeat'], { ...reject('REBALANCE_IN_PROGRESS'), times: 1 }),
  ...aimAt(['Fetch'], loseAnswer),
];
const ofStartup = [
  ...aimAt(['FindCoordinator'], { ...reject('COORDINATOR_NOT_AVAILABLE'), times: 2 }),
  ...aimAt(['JoinGroup'], { ...reject('COORDINATOR_LOAD_IN_PROGRESS'), times: 2 }),
  ...aimAt(['SyncGroup'], { ...delay, times: 1 }, { ...reject('REBALANCE_IN_PROGRESS'), times: 1 }),
  ...aimAt(['OffsetFetch'], { ...delay, times: 1 }, loseAnswer),
];
const ofProcesses: CheckedUse[] = [
  { fault: 'kill-service', with: { instance: 1 } },
  { fault: 'stop-service', with: { instance: 1 } },
  { fault: 'pause-service', with: { instance: 1 } },
  { fault: 'stop-store', with: {} },
  { fault: 'pause-store', with: {} },
];

/** Whether the fault hits a request that a consumer sends only when it joins its group. */
export const isStartupFault = (use: CheckedUse): boolean =>
  ofStartup.some((each) => `${each.with.api}` === `${use.with.api}`);

export const endsInstance = ({ fault }: CheckedUse): boolean =>
  fault === 'kill-service' || fault === 'stop-service';

/** Includes faults that the planner may refuse, such as those of a store that does not exist. */
export function listServiceChoices(service: Service, ofKafka: readonly CheckedUse[]): CheckedUse[] {
  const hasProducer = (service.known ?? service.output ?? findEndpoint(service.input)) !== undefined;
  return [
    ...ofProcesses,
    ...(hasProducer ? ofProducer : []),
    ...ofConsumer,
    ...ofStartup,
    ...ofKafka.filter(({ fault }) => fault !== 'request'),
  ];
}

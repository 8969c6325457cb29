import type { Gap } from '../../base/gap.ts';
import type { RunContext } from '../../judge/extensions/context.ts';
import { hasInputCommand } from './endpoint.ts';
import type { GrowthObstacle } from './events.ts';
import { listProxyGaps } from './failure.ts';
import { getGuarantee, listGuarantees } from './guarantees/index.ts';
import type { MeasuredService } from './measure/schema.ts';

const chainGap: Gap = {
  subject: 'which of your services loses or delays a record',
  reason: 'kafka-chaos could not follow every input along one path of topics',
};

const refreshGap: Gap = {
  subject: 'whether your service finds new partitions without a restart',
  reason: 'it was restarted before it had found them',
};

const gapsOfResults: Readonly<Record<string, Gap>> = {
  'last-per-key': {
    subject: 'whether your service loses inputs that later ones overwrite',
    reason: 'only the last value of each key is visible',
  },
  'count-per-key': {
    subject: 'whether a duplicate hides a loss with the same key',
    reason: 'they cancel out in a count',
  },
};

const fanOutGap: Gap = {
  subject: 'whether your service loses some of the outputs of an input',
  reason: 'one of them was enough (set --results, such as 3-per-input)',
};

const skippedStepsGap: Gap = {
  subject: 'the later faults of this experiment',
  reason: 'your service took too long to recover from an earlier one',
};

const obstacles: Record<GrowthObstacle, string> = {
  state: 'your service keeps state for each key, so its topics must not simply grow',
  'other-reader': 'kafka-chaos did not see the tested service read the input topic',
};

/** What a run could not show about a service, although its verdict suggests it. */
export const listServiceGaps = (service: MeasuredService, run: RunContext): Gap[] => [
  ...listProxyGaps(service, run),
  ...listChainGaps(service, run),
  ...listGuaranteeGaps(service),
  ...[gapsOfResults[service.results ?? ''] ?? [], service.hasOtherOutputs ? fanOutGap : []].flat(),
  ...listPartitionGaps(service, service.chain && run.workload.service?.composeService),
  ...(service.state === 'caught-up' && service.hasSkippedSteps ? [skippedStepsGap] : []),
  ...(service.state === 'caught-up' ? run.faults.flatMap((fault) => findMissedFault(fault) ?? []) : []),
];

/** A service that has not caught up has no ✓, and one reason for all of them. */
const listGuaranteeGaps = (service: MeasuredService): Gap[] =>
  (service.state === 'caught-up' ? listGuarantees(service, 'not-checked') : []).map(({ id, finding }) => ({
    subject: getGuarantee(id).subject,
    reason: finding,
  }));

function listChainGaps({ chain }: MeasuredService, { workload }: RunContext): Gap[] {
  const { composeService, composeServices } = workload.service ?? {};
  if (chain === undefined) return composeServices ? [chainGap] : [];
  if (chain.hops.some(({ service }) => service === composeService)) return [];
  return [
    {
      subject: `whether ${composeService} loses records`,
      reason: 'it is not on the path from the input to the results',
    },
  ];
}

function findMissedFault({ evidence = {}, healingEvidence }: RunContext['faults'][number]): Gap | undefined {
  if (healingEvidence?.['rejected packets'] === 0 && 'connection' in evidence)
    return {
      subject: `lost responses of ${evidence.names}`,
      reason: 'it got too few requests during the fault',
    };
  if (healingEvidence?.['rejected packets'] === 0)
    return { subject: `an outage of ${evidence.names}`, reason: 'nothing tried to connect during the fault' };
  if (evidence.unchecked !== undefined)
    return { subject: `${evidence.unchecked}`, reason: `${evidence.reason}` };
  // Earlier versions stored no reason.
  if (evidence.of === 'nothing')
    return {
      subject: 'a crash before the result is stored',
      reason: 'kafka-chaos cannot hold the result back without --store',
    };
  if (evidence.moved === 0)
    return {
      subject: 'leader changes during a backlog',
      reason: 'kafka-chaos found no topic of your service with several replicas',
    };
  if (
    healingEvidence?.service === 'never' &&
    ['JoinGroup', 'OffsetFetch', 'Produce', 'Fetch'].includes(`${evidence.api}`)
  )
    return {
      subject: `a fault of ${evidence.api} requests`,
      reason: `your service sent none${evidence.api === 'Produce' ? ' that expects a response' : ''}`,
    };
  return undefined;
}

function listPartitionGaps(
  { input, newPartitions, requests, state }: MeasuredService,
  name = 'your service',
): Gap[] {
  if (newPartitions === undefined) return [];
  const { obstacle, inputs, wasRestarted } = newPartitions;
  const subject = `whether ${name} reads new partitions`;
  if (obstacle !== undefined) return [{ subject, reason: obstacles[obstacle] }];
  if (inputs > 0) return wasRestarted && state !== 'stuck' ? [refreshGap] : [];
  const reason = requests
    ? `${hasInputCommand({ input }) ? 'no input reached' : 'your API wrote nothing to'} them (set --input to the topic)`
    : 'the inputs have too few keys';
  return [{ subject, reason }];
}

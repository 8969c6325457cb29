import { silentBroker } from '../../../judge/diagnosis/causes/client-waits.ts';
import { isKafkaOutage } from '../../../judge/diagnosis/causes/kafka-outage.ts';
import type { SettingChange } from '../../../judge/diagnosis/changes.ts';
import { ofExpectation, ofOutage } from '../../../judge/diagnosis/misses.ts';
import { splitMeasure } from '../../../judge/extensions/installed.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import { answerService, nameFirstInputs } from '../answer.ts';
import { isEndlessWait, isTimeoutWait } from '../causes/index.ts';
import {
  explainDamage,
  explainWaits,
  findDamage,
  findWaits,
  type ServiceDamage,
  type ServiceWaits,
} from '../failure.ts';
import { growthAdvice } from '../growth.ts';
import { affectedFileName } from '../measure/affected-inputs.ts';
import { type Resource, resourceNames } from '../measure/resources.ts';

/** The silence of a service and the delay of its inputs. */
export const isAboutOutputDelay = (measure: string | undefined): boolean =>
  measure === 'service.silenceMs' || measure === 'service.slowestMs';

const getLibraryName = ({ objectives }: Run): string | undefined => objectives?.traits?.serviceClient;

/** The API of the service neither answered nor refused some requests. */
const hangingApi = ofExpectation<null>({
  find: ({ expectation }) =>
    expectation.measure === 'service.requests.timedOut' ? { evidence: null } : undefined,
  word: () => ({
    action: 'Refuse a request that Kafka does not acknowledge in time',
    advice: [
      'Wait less than 30 s for each send, and then answer with status 503. Otherwise, waiting requests use up the threads and connections of the API. In Java, pass a timeout to get(), and also lower max.block.ms.',
    ],
  }),
});

/** The service held more of a resource than the team allows. */
const serviceGrowth = ofExpectation<{ resource: Resource }>({
  find({ expectation }) {
    const [part, , name] = expectation.measure?.split('.') ?? [];
    const resource = resourceNames.find((each) => part === 'service' && each === name);
    return resource && { evidence: { resource }, key: [resource] };
  },
  word: ({ evidence }) => ({ action: growthAdvice[evidence.resource] }),
});

const readCommitted: SettingChange = {
  target: 'consumer',
  owner: 'service',
  name: 'isolation.level',
  value: 'read_committed',
};

/** The service did not process each input as it promises. */
const serviceDamage = ofExpectation<ServiceDamage>({
  yieldsTo: ['lost-records'],
  find({ run, expectation: { measure } }) {
    const { service } = run;
    const { part, field } = splitMeasure(measure);
    const isAboutTime = isAboutOutputDelay(measure) || field === 'requests.longestMs';
    if (service === null || part !== 'service' || isAboutTime) return undefined;
    const evidence = findDamage(service, getLibraryName(run));
    const readsCommitted = service.clients?.some(({ isReadCommitted }) => isReadCommitted);
    const { worst, causes, lostIn, duplicatedIn, isReordered } = evidence;
    const isTotal = field === 'violations';
    const kinds = causes.map(({ kind }) => kind);
    return {
      evidence,
      key: [
        ...new Set([...(isTotal ? worst : ['limit', field]), isReordered && 'reordered', ...kinds]),
        ...lostIn.map((sink) => `lost:${sink}`),
        ...duplicatedIn.map((sink) => `duplicated:${sink}`),
      ],
      changes: isTotal && service.aborted && !readsCommitted ? [readCommitted] : [],
    };
  },
  word({ evidence }, { run, measure }) {
    const service = run!.service!;
    // Allowed duplicates would distract from the missing inputs.
    const hidesDuplicates = service.expect === 'at-least-once' && Boolean(service.lost || service.late);
    const first = service.firstAffected?.filter(({ result }) => result !== 'duplicated' || !hidesDuplicates);
    const lines = nameFirstInputs(service, first).map(([label, text]) => `${label}: ${text}`);
    return {
      ...explainDamage(evidence),
      brief: measure === 'service.violations' ? answerService(service).text : undefined,
      affected: measure === 'service.lostByKafka' ? undefined : { lines, file: affectedFileName },
    };
  },
});

/** The service had no output, and its requests, its group or its transactions show why. */
const serviceWait = ofOutage<ServiceWaits>({
  yieldsTo: ['blocking-topic', 'client-delay'],
  find(miss) {
    const { service } = miss.run;
    if (service === null || !isAboutOutputDelay(miss.expectation.measure) || isKafkaOutage(miss))
      return undefined;
    const evidence = findWaits(service, getLibraryName(miss.run));
    const { causes, blindMs, hasWaitedForMember } = evidence;
    const key = [
      ...new Set(causes.map(({ kind }) => kind)),
      blindMs !== undefined && 'slow-query',
      hasWaitedForMember && 'rejoin',
    ];
    // What the requests of the service show is better evidence than the probe has, but a guess is not.
    if (!key.some(Boolean) || (causes.length === 0 && silentBroker.find(miss))) return undefined;
    const isTimeout = causes.some(isTimeoutWait);
    return { evidence, key, isTimeout, ...(causes.some(isEndlessWait) && { changes: [] }) };
  },
  word: ({ evidence }) => explainWaits(evidence),
});

export const causes = {
  'hanging-api': hangingApi,
  'service-growth': serviceGrowth,
  'service-damage': serviceDamage,
  'service-wait': serviceWait,
};

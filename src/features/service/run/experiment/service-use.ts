import { findRemoteControl } from '../../../../base/remote-control.ts';
import { findFault } from '../../../../faults/index.ts';
import type { Experiment } from '../../../../runner/experiment/experiment.ts';
import type { CheckedUse } from '../../../../runner/fault-use.ts';
import { allSteps, listFaultNeeds, listFaults, type Step } from '../../../../runner/method.ts';
import { parseCommand } from '../../command.ts';
import { findEndpoint } from '../../endpoint.ts';
import { requestProject, type Service } from './service.ts';
import { listCommandUrls } from './service-commands.ts';
import { getResults } from './service-results.ts';

const serviceSteps: readonly Step['do'][] = ['await-output', 'await-partitions', 'scale-inputs'];

/** @returns what the method needs of a service and does not get, as a sentence; undefined if nothing */
export function validateServiceUse(
  method: readonly Step[],
  service: Service | undefined,
): string | undefined {
  const needed = service === undefined ? method.filter((step) => !isOptional(step)) : method;
  const faults = listFaults(needed).filter(({ fault }) => findFault(fault).needsService);
  const user = faults[0]?.fault ?? allSteps(method).find((step) => serviceSteps.includes(step.do))?.do;
  if (service === undefined)
    return (
      user &&
      `${user} needs a service with input and output; add --built-in-service, or --service-command with --input`
    );
  const signals = faults.filter(({ fault }) => findFault(fault).needsService === 'instance');
  const remoteControl = findRemoteControl(service.command ?? '');
  if (signals.length > 0 && remoteControl !== undefined)
    return `a signal would reach only the ${remoteControl} command, not your service (start the service directly, without ${remoteControl}, or use --compose)`;
  const started = (service.known ?? service.command ?? service.compose) === undefined ? 0 : service.instances;
  for (const { fault, with: parameters } of signals) {
    const { instance = 1 } = parameters as { instance?: number };
    if (instance > started)
      return `${fault} needs instance ${instance} of the service, but the number of instances that the run starts is ${started}`;
  }
  return undefined;
}

const hitsWrites = ({ fault, with: { client, api } }: CheckedUse): boolean =>
  fault === 'request' && client === 'service' && api === 'Produce';

const holdsOutput = (use: CheckedUse): boolean => hitsWrites(use) && use.with.do === 'lose-request';

/** Leaves out the optional faults and the expectations that do not apply to this kind of service. */
export function fitToService(experiment: Experiment): Experiment {
  const { service } = experiment.workload;
  const hasApi = findEndpoint(service?.input) !== undefined;
  const isMissed = (step: Step): boolean =>
    service
      ? explainMissedFaults([step], service) !== undefined
      : listFaults([step]).some(({ fault }) => findFault(fault).needsService);
  return {
    ...experiment,
    method: (service ? aimAtResults(experiment.method, service) : experiment.method).filter(
      (step) => !(isOptional(step) && isMissed(step)),
    ),
    expectations: experiment.expectations.filter(
      ({ measure }) => hasApi || measure !== 'service.requests.timedOut',
    ),
  };
}

const isOptional = (step: Step): boolean => step.do === 'inject' && step.optional;

/** Holds back only the results: the store instead of Produce requests, and never the records of an API. */
function aimAtResults(method: Step[], service: Service): Step[] {
  const requests = listFaults(method).filter(({ fault }) => fault === 'request');
  if (!requests.every(holdsOutput)) return method;
  if (!writesOnlyToStore(service)) {
    const [topic] = findEndpoint(service.input) || service.inputCommand ? [service.output].flat() : [];
    return method.map((step) =>
      topic && step.do === 'inject' && holdsOutput(step) ? { ...step, with: { topic, ...step.with } } : step,
    );
  }
  const fault = service.composeService === undefined ? 'pause-store' : 'hold-output';
  return method.map((step) => {
    if (step.do === 'inject' && holdsOutput(step)) return { do: 'inject', fault, with: {}, optional: false };
    return step.do === 'heal' && step.only === 'request' ? { ...step, only: fault } : step;
  });
}

const writesOnlyToStore = ({ output, outputCommand }: Service): boolean =>
  outputCommand !== undefined && output === undefined;

const writesNoTopic = (service: Service): boolean =>
  writesOnlyToStore(service) &&
  (findEndpoint(service.input) ?? service.inputCommand ?? service.composeServices) === undefined;

/** The service takes requests and writes a topic, and no worker reads a topic in between. */
function isOnlyApi({
  input,
  inputCommand,
  outputCommand,
  composeService,
  composeServices,
}: Service): boolean {
  if (composeServices !== undefined) return false;
  // Such as a connector that publishes an outbox.
  if (inputCommand !== undefined) return outputCommand === undefined;
  const endpoint = findEndpoint(input);
  if (endpoint === undefined || outputCommand !== undefined) return false;
  return composeService === undefined || composeService === new URL(endpoint.url).hostname;
}

function sendsInputsToStore({ inputCommand, store }: Service): boolean {
  if (inputCommand === undefined || store === undefined) return false;
  const hosts = listCommandUrls({ inputCommand }).map((url) => new URL(url).hostname);
  return [parseCommand(inputCommand).service, ...hosts].includes(store);
}

/** @returns why a fault of the method cannot hit this service; undefined if all can */
export const explainMissedService = (method: readonly Step[], service: Service): string | undefined =>
  explainMissedFaults(
    method.filter((step) => !isOptional(step)),
    service,
  );

function explainMissedFaults(method: readonly Step[], service: Service): string | undefined {
  const parts = listFaults(method).map(({ fault }) => findFault(fault).needsService);
  const isAboutSecurity = listFaultNeeds(method).some((need) =>
    ['acls', 'logins', 'certificates'].includes(need),
  );
  if (isAboutSecurity && service.composeService !== undefined)
    return 'the services of a Compose project connect without TLS and login, so the fault cannot hit them';
  if (getResults(service) === 'none' && (parts.includes('output') || listFaults(method).some(hitsWrites)))
    return 'it can only show lost results, and your service has no --output or --output-command';
  const uses = listFaults(method);
  if (uses.some((use) => hitsWrites(use) && use.with.do === 'error') && writesNoTopic(service))
    return 'kafka-chaos knows no topic that your service writes';
  if (uses.some((use) => use.with.is === 'unknown-schema') && service.schemaRegistry === undefined)
    return 'it needs --schema-registry';
  // A service has the schemas of a registry in its cache.
  if (uses.some(({ fault }) => fault === 'lose-dependency-answers') && !service.dependencies?.length)
    return `it needs ${service.compose === undefined ? '--compose and ' : ''}--dependency`;
  if (parts.includes('output') && service.compose === undefined) return 'it needs --compose';
  const missingCompose = service.compose === undefined ? '--compose and ' : '';
  if (parts.includes('store') && service.store === undefined)
    return `kafka-chaos can interrupt a store only with ${missingCompose}--store`;
  const stopsStore = parts.includes('store') || (parts.includes('output') && !service.composeServices);
  if (stopsStore && sendsInputsToStore(service))
    return 'the input command needs the store, so your service would have no record to lose';
  if (parts.includes('names') && service.composeService === undefined)
    return 'the brokers have DNS names only for a service that runs in Compose (--compose and --service)';
  if (parts.includes('dependencies') && !requestProject(service)?.dependencies?.length)
    return `it needs ${missingCompose}either --dependency or --schema-registry`;
  if ((parts.includes('input') || parts.includes('topics')) && isOnlyApi(service))
    return 'kafka-chaos knows no topic that your service reads (name it in --input)';
  return undefined;
}

/** A service whose records are checked. In a shared cluster, it keeps running from one run to the next. */

import { join as joinPath } from 'node:path';
import { pluralize } from '../../../base/text/words.ts';
import { findFault } from '../../../faults/index.ts';
import { findLibrary } from '../../../kafka/clients/index.ts';
import type { ClientLibrary } from '../../../kafka/clients/library.ts';
import { toOwnNames } from '../../../kafka/clients/library-settings.ts';
import { programLibrary } from '../../../kafka/clients/program.ts';
import { openAdmin } from '../../../kafka/requests/admin.ts';
import { isOwn } from '../../../model/cluster/partitions.ts';
import type { Settings } from '../../../model/cluster/settings.ts';
import { mergeClientSettings } from '../../../runner/experiment/workload.ts';
import type { Scene } from '../../../runner/loop/scene.ts';
import { listFaults } from '../../../runner/method.ts';
import type { ParticipantKind } from '../../../runner/participants/participant.ts';
import { checkProject } from '../compose/plan.ts';
import { findBuiltInService } from './built-in/index.ts';
import type { ServiceRun } from './current-run.ts';
import { declareService } from './experiment/declaration.ts';
import {
  describeServiceLoad,
  expectGuarantee,
  getGuarantee,
  loadServiceRecord,
  prepareService,
  requestProject,
  type Service,
} from './experiment/service.ts';
import { describeSteps } from './experiment/service-commands.ts';
import { explainMissedService, validateServiceUse } from './experiment/service-use.ts';
import { identifyBuild } from './identify-build.ts';
import { shareOfStragglers } from './late-outputs.ts';
import type { RunningService } from './running-service.ts';
import { startService } from './service.ts';
import type { ServiceOptions } from './service-options.ts';
import { listTopics, requireTopic } from './topics.ts';
import { hasVisibleSetting } from './used-settings.ts';
import { describeToEngine } from './user-service.ts';

export const catchUpMessage = 'waiting for the remaining output, and for late duplicates (see --patience)';

interface KeptService extends AsyncDisposable {
  running: RunningService;
  /** As it was when the service started. */
  build: Record<string, string> | undefined;
  /** The experiments that it has been through. */
  failures: string[];
}

export const service: ParticipantKind<ServiceOptions | undefined> = {
  order: -2,
  measures: { part: 'service', addedBy: '--built-in-service or --input' },
  validate: ({ method, workload }) => validateServiceUse(method, workload.service),
  declare(experiment) {
    const { method, topic, workload } = experiment;
    const { service, isLight } = workload;
    if (service === undefined) return undefined;
    const duplicatesMs = estimateDuplicatesMs(service);
    return {
      ...declareService(experiment),
      command: service.command,
      // Which service of a Compose project the faults hit makes no difference to its description.
      identity: JSON.stringify({ ...service, composeService: undefined }),
      describe: () => [...describeSteps(service), describeServiceLoad(service)],
      ...(service.compose && {
        sizes: service.command ? { hasNeighbours: true } : { serviceLinks: 'compose' },
      }),
      expectations: [expectGuarantee(service)],
      // With a light workload, the service starts once on each cluster.
      extraMs: isLight ? 0 : 25_000,
      sharedMs: {
        perCluster: isLight ? 13_000 + duplicatesMs : 0,
        inLaterRun: listFaults(method).some(({ fault }) => fault === 'kill-service') ? duplicatesMs : 0,
      },
      leaves: isLight ? 'topics and groups' : 'anything',
      ...(canOutliveRun(service) && { serviceKey: JSON.stringify([service, topic]) }),
      topics: listTopics(service),
      libraries: listOwnLibrary(service),
      explainUnprovenSettings: (settings) => explainUnprovenSettings(service, settings),
      async checkCluster(admin) {
        for (const name of listTopics(service)) await requireTopic(admin, name);
      },
      refusals: {
        any: explainMissedService(method, service),
        attached:
          service.compose !== undefined && 'a Compose project needs a cluster that kafka-chaos boots for it',
        tokens:
          service.known &&
          `the built-in service ${service.known} cannot log in with tokens; test your own service instead`,
      },
    };
  },
  async inspect(experiments, signal) {
    const services = experiments.flatMap(({ workload }) => workload.service ?? []);
    for (const each of services) await loadServiceRecord(each);
    const requests = services.flatMap((each) => requestProject(each) ?? []);
    const distinct = new Map(requests.map((request) => [JSON.stringify(request), request]));
    const lines = await Array.fromAsync(distinct.values(), (request) => checkProject(request, signal));
    return [...new Set(lines.flat())];
  },
  // A service that starts slows the machine down.
  starts: 'before-probe',
  prepare: async (workload, say) => workload.service && (await prepareService(workload.service, say)),
  async start(scene, join, wanted) {
    if (wanted === undefined) return;
    const { cluster, experiment, report, emit, signal } = scene;
    const found = cluster.takeKeptService?.() as KeptService | undefined;
    const kept = found ?? (await startFreshService(scene, wanted));
    const { running, build, failures } = kept;
    const endsInstance = listFaults(experiment.method).some(
      ({ fault }) => findFault(fault).needsService === 'instance',
    );
    join({
      addFacts({ workload }) {
        workload.service = { ...workload.service!, rate: running.rate, ...(build && { build }) };
      },
      controls: { service: running, userService: describeToEngine(running) },
      prepareForFault: () => running.prepareForFault(endsInstance),
      async catchUp() {
        report.progress(catchUpMessage);
        await running.finish(cluster.keepService && scene.revise).catch(({ message }: Error) => {
          signal.throwIfAborted();
          emit({ kind: 'trouble', what: `the service could not be checked: ${message}` });
        });
      },
      async [Symbol.asyncDispose]() {
        if (cluster.keepService && running.canContinue())
          cluster.keepService({ ...kept, failures: [...failures, experiment.name] } as KeptService);
        else await kept[Symbol.asyncDispose]();
      },
    });
    if (found === undefined) return;
    report.progress(`reusing the service from ${pluralize(failures.length, 'earlier run')}`);
    await running.continueIn(toServiceRun(scene), failures);
  },
};

/** So much of the wait for late duplicates overlaps with other work. */
const overlapMs = 8_000;

const estimateDuplicatesMs = (service: Service): number =>
  getGuarantee(service) === 'exactly-once'
    ? Math.max(0, shareOfStragglers * service.patienceMs - overlapMs)
    : 0;

function explainUnprovenSettings({ known, command }: Service, settings: Settings): string | undefined {
  if (known !== undefined) return undefined;
  if (command === undefined)
    return 'it does not reach the services of a Compose project; start your service with --service-command, or use --built-in-service';
  return hasVisibleSetting(settings)
    ? undefined
    : 'kafka-chaos cannot see whether your service uses this setting; to prove that it reads KAFKA_CHAOS_CONSUMER_SETTINGS and KAFKA_CHAOS_PRODUCER_SETTINGS, add a setting that its requests show, such as --set consumer:fetch.max.wait.ms=499';
}

const toServiceRun = ({ clock, record, signal, report, logFolder }: Scene): ServiceRun => ({
  clock,
  record,
  signal,
  say: report.say,
  logFileOf: (name) => joinPath(logFolder, `service-${name}.log`),
});

async function startFreshService(scene: Scene, wanted: ServiceOptions): Promise<KeptService> {
  const { cluster, shape, settings, report } = scene;
  const { workload } = scene.experiment;
  report.progress('starting the service');
  const clientSettings = mergeClientSettings(workload, settings);
  const isOfTeam = workload.service?.known === undefined;
  // Like a client program, the team's service gets the names as its file has them.
  for (const role of isOfTeam ? (['producer', 'consumer'] as const) : [])
    clientSettings[role] = toOwnNames(programLibrary('service', ''), clientSettings[role]);
  if (isOfTeam && Object.keys({ ...settings.producer, ...settings.consumer }).length > 0)
    report.say(
      wanted.project?.service
        ? 'consumer and producer settings do not affect the services of a Compose project'
        : 'consumer and producer settings affect your service only if it reads KAFKA_CHAOS_CONSUMER_SETTINGS and KAFKA_CHAOS_PRODUCER_SETTINGS',
    );
  const build = isOfTeam ? await identifyBuild(workload.service!) : undefined;
  await using cleanUp = new AsyncDisposableStack();
  // The connections of a run end with it.
  const admin = cluster.keepService ? cleanUp.use(openAdmin(cluster.access, 'kafka-chaos')) : scene.admin;
  const running = cleanUp.use(
    await startService(
      {
        ...toServiceRun(scene),
        cluster,
        admin,
        shape,
        clientSettings,
        ...(isOfTeam && { requiredSettings: settings }),
      },
      { ...wanted, isLight: workload.isLight, isPatient: isOfTeam },
    ),
  );
  const resources = cleanUp.move();
  return { running, build, failures: [], [Symbol.asyncDispose]: () => resources.disposeAsync() };
}

/** Topics with the names of kafka-chaos are deleted after each run. */
const canOutliveRun = (service: Service): boolean =>
  service.known === undefined && !listTopics(service).some(isOwn);

function listOwnLibrary({ known, command }: Service): ClientLibrary[] {
  if (known !== undefined) return [findLibrary(findBuiltInService(known))!];
  if (command === undefined) return [];
  // Like a client program, the user's service decides itself which settings it uses.
  const { requireInstalled: _, ...application } = programLibrary('service', command);
  return [application];
}

import { join as joinPath } from 'node:path';
import { z } from 'zod';
import { NoEffectError, type UserService } from '../../../faults/fault.ts';
import { listForeignTopics } from '../../../kafka/requests/foreign-clients.ts';
import { isExisting } from '../../../model/cluster/cluster.ts';
import { milliseconds } from '../../../runner/experiment/data-file.ts';
import { asWriter, type ParticipantKind } from '../../../runner/participants/participant.ts';
import { trackServed } from '../../../runner/participants/served.ts';
import { declareService } from './experiment/declaration.ts';
import { startHealthCheck } from './health-check.ts';
import { recordWire } from './record-wire.ts';

export const healthSchema = z.strictObject({
  /** A shell command. Omit it if the service is already running. */
  command: z.string().min(1).optional(),
  /** An address that answers with a success status while users are served. */
  health: z.url({ protocol: /^https?$/ }),
  intervalMs: milliseconds.default(100),
});

export const serviceHealth: ParticipantKind = {
  order: 1,
  measures: { part: 'serviceHealth', addedBy: '--service-health' },
  declare(experiment) {
    const { serviceHealth, service } = experiment.workload;
    if (serviceHealth === undefined) return undefined;
    return {
      ...declareService(experiment),
      command: serviceHealth.command,
      hasHealthCheck: true,
      describe: () => [
        `${serviceHealth.command === undefined ? '' : `run ${serviceHealth.command}, and `}send a health request to ${serviceHealth.health} every ${serviceHealth.intervalMs} ms`,
      ],
      // If the records are checked too, that participant runs the service.
      ...((service === undefined || serviceHealth.command !== undefined) && { leaves: 'anything' }),
    };
  },
  async start(scene, join) {
    const { experiment, cluster, clock, emit, signal } = scene;
    const wanted = experiment.workload.serviceHealth;
    if (wanted === undefined) return;
    const { record, isServed, wasEverServed } = trackServed(scene, 'call');
    const logFile = joinPath(scene.logFolder, 'service.log');
    const wire = experiment.workload.service === undefined ? cluster.wire : undefined;
    const recorder = await recordWire(wire, { clock, emit: scene.emitQuietly });
    join({ catchUp: recorder.endRun, [Symbol.asyncDispose]: recorder.endRun });
    const running = await startHealthCheck(clock, {
      ...wanted,
      access: wire?.access ?? cluster.clientAccess,
      logFile,
      record,
      signal,
      onOtherCluster: isExisting(cluster)
        ? undefined
        : ({ message }) => emit({ kind: 'trouble', what: message }),
    });
    const listPermissions: UserService['listPermissions'] = async (operation) => {
      // On an attached cluster, the service's topics cannot be distinguished from other teams' topics.
      const topics = cluster.journal === undefined ? await listForeignTopics(scene.admin) : [];
      if (topics.length > 0) return topics.map((topic) => ({ operation, topic }));
      throw new NoEffectError(
        'it would not reach your service, whose topics are unknown; name them with --input and --output',
      );
    };
    join({
      ...asWriter(running),
      ...(experiment.workload.service === undefined && { controls: { userService: { listPermissions } } }),
      isServed,
      checkRecovery() {
        const what = 'your service is still unavailable one minute after the cluster recovered';
        if (!wasEverServed() || !isServed()) emit({ kind: 'trouble', what });
        // It would look healthy under every fault.
        if (wire !== undefined && recorder.seen.firstAtMs === undefined)
          emit({
            kind: 'trouble',
            what: 'your service sent no request to the test cluster; let it take its brokers from $KAFKA_BOOTSTRAP_SERVERS, and let its health check use Kafka',
          });
      },
    });
  },
};

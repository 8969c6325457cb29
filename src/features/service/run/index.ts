import type { z } from 'zod';
import type { AddedAbilities } from '../../../base/extension-types.ts';
import type { RunningParts } from '../../../drivers/docker/boot-options.ts';
import { findServiceSource, hasProject } from '../../../model/cluster/topology.ts';
import type { Diagnosis, SessionExtension } from '../../../session/installed.ts';
import { findCompose } from '../compose/command.ts';
import { findComposeFile } from '../compose/find-project.ts';
import type { ComposeProjects } from '../compose/project.ts';
import { extendCluster } from '../library.ts';
import { serviceSchema } from './experiment/service.ts';
import { addPartitions } from './faults/add-partitions.ts';
import { changeAddress } from './faults/change-address.ts';
import { cutDependencies } from './faults/cut-dependencies.ts';
import { deleteInputTopic } from './faults/delete-input-topic.ts';
import { expireInputs } from './faults/expire-inputs.ts';
import { addInstance, killService, pauseService, stopService } from './faults/instances.ts';
import { loseDependencyAnswers, loseStoreAnswers } from './faults/lost-answers.ts';
import { moveLeaders } from './faults/move-leaders.ts';
import { oddRecord } from './faults/odd-record.ts';
import { holdOutput, pauseStore, stopStore } from './faults/store.ts';
import { healthSchema, serviceHealth } from './health-participant.ts';
import { service } from './participant.ts';
import type { ServiceControl } from './service-control.ts';
import { findService, readFlags } from './session/flags.ts';
import { attackEachService, explainUnsuitable, listGaps } from './session/suites.ts';
import * as steps from './steps.ts';

const faults = [
  killService,
  stopService,
  pauseService,
  addInstance,
  stopStore,
  pauseStore,
  loseStoreAnswers,
  holdOutput,
  oddRecord,
  addPartitions,
  moveLeaders,
  expireInputs,
  deleteInputTopic,
  changeAddress,
  cutDependencies,
  loseDependencyAnswers,
];

export const run: SessionExtension = {
  workload: { serviceHealth: healthSchema.optional(), service: serviceSchema.optional() },
  faults,
  steps: Object.values(steps),
  participants: [service, serviceHealth],
  readFlags,
  findService,
  explainUnsuitable,
  listGaps,
  extendCluster,
  listVariants: attackEachService,
  diagnose: aboutCompose,
  abilities: { addAbilities, missing: { compose: 'it needs a run with --compose and --store' } },
};

function addAbilities(parts: RunningParts): Partial<AddedAbilities> {
  const { docker, topology, accessOf } = parts;
  const start: ComposeProjects['start'] = async (request, observer) => {
    const { startProject } = await import('./project/start-project.ts');
    const serviceServers = accessOf('application', findServiceSource(topology)).bootstrapServers;
    return await startProject(docker, { ...parts, serviceServers }, request, observer);
  };
  return hasProject(topology) ? { compose: { start } } : {};
}

/** Only a service in a Compose file needs it. */
async function aboutCompose(): Promise<Diagnosis[]> {
  const file = findComposeFile();
  if (file === undefined) return [];
  try {
    return [{ subject: 'Compose', found: (await findCompose()).join(' ') }];
  } catch {
    const limit = `to test a service of ${file}, install Docker Compose 2 or newer`;
    return [{ subject: 'Compose', found: 'missing or too old', limit }];
  }
}

declare module '../../../base/extension-types.ts' {
  interface AddedWorkloads {
    /** Your own service, which gets the broker addresses in `KAFKA_BOOTSTRAP_SERVERS`. */
    serviceHealth: z.ZodOptional<typeof healthSchema>;
    /** A service that reads one topic and writes another (docs/guides/services.md). */
    service: z.ZodOptional<typeof serviceSchema>;
  }
  interface AddedFaults {
    service: (typeof faults)[number];
  }
  interface AddedFaultTraits {
    /**
     * The part of the run's service that it damages. For an instance, the parameter and the evidence
     * `instance` have its number.
     */
    needsService?: 'instance' | 'store' | 'input' | 'output' | 'topics' | 'names' | 'dependencies';
  }
  interface AddedSteps {
    service: (typeof steps)[keyof typeof steps];
  }
  interface AddedAbilities {
    compose: ComposeProjects;
  }
  interface AddedControls {
    service?: ServiceControl | undefined;
  }
}

/** The risks that only the requests of a service show, because its settings are in its code. */

import { findServiceFacts } from '../../judge/extensions/installed.ts';
import type { Assessment, Risk } from '../../judge/formats/risks.ts';
import type { Result } from '../../judge/formats/suite-json.ts';
import { identifyLibraries, spellInLibrary } from '../../model/cluster/libraries/index.ts';
import type { ServiceClient } from '../../model/cluster/libraries/service-client.ts';
import type { Project } from '../project/project.ts';
import { areRisksJudged } from './assess.ts';
import { describeWeakAcks } from './rules/durability.ts';

interface RequestOptions {
  suite?: string | undefined;
  serviceClient?: string | undefined;
}

const name = 'weak-acks';

const withoutFiles: Omit<Assessment, 'isJudged'> = {
  risks: [],
  basis: 'Computed from the requests of your service.',
  notChecked: [{ subject: 'the replicas of your production topics', reason: '--topics is missing' }],
};

/** A built-in service does not have the team's settings. */
export const listServiceClients = (results: readonly Result[]): ServiceClient[] =>
  results.flatMap(({ run }) => (run && !run.workload.service?.known && findServiceFacts(run)?.clients) || []);

/** @returns `assessment` itself if the requests show nothing new */
export function addRequestRisks<Given extends Assessment | undefined>(
  assessment: Given,
  clients: readonly ServiceClient[],
  options: RequestOptions,
  project: Project | undefined,
): Given | Assessment {
  const weak = clients.filter(({ acks }) => acks === 0 || acks === 1);
  if (weak.length === 0 || assessment?.risks.some((each) => each.name === name)) return assessment;
  const acceptance = project?.accept[name];
  const risk: Risk = {
    name,
    ...describeWeakAcks('your service writes with', weak[0]!.acks!),
    isOfRequests: true,
    remedy: 'set acks=all in your service',
    advice: identifyLibraries(weak, options.serviceClient).flatMap(({ library, isStreams }) =>
      library ? spellInLibrary(['acks-all'], isStreams ? 'streams' : library) : [],
    ),
    ...(acceptance && { accepted: { key: name, why: acceptance.why } }),
  };
  const { risks, ...rest } = assessment ?? withoutFiles;
  return { ...rest, risks: [risk, ...risks], isJudged: areRisksJudged(options, project) };
}

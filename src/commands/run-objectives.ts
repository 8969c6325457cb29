/** `--max-outage`, and `limits` and `accept` of the project file. */
import { UsageError } from '../base/errors.ts';
import type { Project } from '../project/project.ts';
import { readApplications } from '../request/workload.ts';
import type { Objectives } from '../results/objectives/schema.ts';
import { appOutage } from '../runner/experiment/expectation.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import type { Planned } from '../runner/suite/plan.ts';
import { suggestNames } from '../text/suggest.ts';
import type { Request } from './definitions/index.ts';
import { loadKnownExperiments } from './select-experiments.ts';

/** @returns a function that adds the user's limits to an experiment */
export function readObjectives(
  request: Request<'run'>,
  project: Project | undefined,
): (experiment: Experiment) => Pick<Planned, 'experiment' | 'objectives'> {
  const { maxOutage: maxOutageMs, suite, brokerConfig, topics, clientConfig } = request;
  const isOfTeam =
    suite === 'essentials' ||
    suite === 'timeout-advice' ||
    (project ?? brokerConfig ?? topics ?? clientConfig) !== undefined;
  if (!isOfTeam && maxOutageMs === undefined) return (experiment) => ({ experiment });
  const clients = readApplications(request).map(({ client }) => client);
  const accept = new Map(Object.entries(project?.accept ?? {}));
  return (experiment) => {
    const { name, workload, expectations, forcesOutage } = experiment;
    // Scripts rely on --max-outage with a health check to limit only the application.
    if (!isOfTeam && workload.app !== undefined)
      return {
        experiment: { ...experiment, expectations: [...expectations, { ...appOutage, atMost: maxOutageMs }] },
      };
    const accepted = ['all', name].flatMap((key) => accept.get(key) ?? []);
    const objectives: Objectives = {
      maxOutageMs,
      limits: project?.limits ?? {},
      clients,
      forcesOutage,
      accepted,
    };
    return { experiment, objectives };
  };
}

/** @throws UsageError if `accept` has a misspelt name, which would accept nothing */
export async function checkAcceptedNames(
  project: Project | undefined,
  selected: readonly Experiment[],
): Promise<void> {
  const others = Object.keys(project?.accept ?? {}).filter(
    (name) => name !== 'all' && selected.every((each) => each.name !== name),
  );
  if (project === undefined || others.length === 0) return;
  const names = (await loadKnownExperiments(project)).map(({ name }) => name);
  const unknown = others.find((name) => !names.includes(name));
  if (unknown === undefined) return;
  throw new UsageError(
    `${project.path}: "accept" names ${unknown}, but there is no such experiment; ${suggestNames(unknown, names) || 'if it is your own, add its file to "suites"'}`,
  );
}

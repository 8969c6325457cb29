/**
 * Computes the risks of a team's own cluster. A test cluster shows how long timeouts last, but not that one
 * partition has two replicas in the same rack. That follows from the files, exactly and without Docker.
 */

import { UsageError } from '../../base/errors.ts';
import type { AddedFlags, AddedSetup } from '../../base/extension-types.ts';
import { formatCommand } from '../../base/format-command.ts';
import type { Gap } from '../../base/gap.ts';
import { matchPatterns } from '../../base/text/patterns.ts';
import { type Assessment, isOpenRisk } from '../../judge/formats/risks.ts';
import type { TeamTraits } from '../../judge/formats/team-traits.ts';
import { listProducerAcks, readTeamFiles } from '../../kafka/access/team-files.ts';
import type { SetupFiles, SetupPaths } from '../../kafka/setup/read-setup.ts';
import { findRealNodes } from '../../kafka/setup/real-nodes.ts';
import { listPossiblyIgnored } from '../../kafka/setup/strimzi/ignored-settings.ts';
import { parseSettings } from '../../model/cluster/settings.ts';
import { isDescribed, listClientPaths, parseClients } from '../../model/cluster/team-client.ts';
import { listAddedRisks } from '../installed.ts';
import { includesNight } from '../project/suite-members.ts';
import { inspectBasis } from './basis.ts';
import { listKnownTopics } from './isr-weakness.ts';
import { measurePlan } from './plan/plan-files.ts';
import { type Assessor, createPlan, type Plan } from './plan/prove-plan.ts';
import { addRemedies } from './plan/remedies.ts';
import { findTopicDefaults, listRealTopics } from './real-topics.ts';
import type { FoundRisk, RealSetup } from './rule.ts';
import { listRiskNames, listRules } from './rules/index.ts';
import { listUnknowns } from './unknowns.ts';
import { listUnreadValues } from './unread-values.ts';
import { readDeclaredZones, type ZoneOptions } from './zones.ts';

export interface RiskOptions extends SetupPaths, ZoneOptions, AddedFlags {
  suite?: string | undefined;
}

/** The part of the project file that concerns risks. */
interface Project {
  path: string;
  set: readonly string[];
  accept: Readonly<Record<string, Acceptance>>;
}

interface Acceptance {
  why: string;
  topics: readonly string[];
}

export interface FullAssessment extends Assessment {
  risks: FoundRisk[];
  setup: RealSetup;
  plan: Plan;
}

/**
 * @param change the key under `accept` of the planned change that is judged; missing for experiments
 * @throws UsageError if a file cannot be read, or an acceptance names topics for a risk that has none
 */
export function assessRisks(
  files: SetupFiles,
  options: RiskOptions,
  project?: Project,
  change?: string,
): FullAssessment {
  const { brokerConfig, topics } = options;
  // A typed --set is an experiment, and says nothing about production.
  const { broker, controller, zookeeper, producer } = parseSettings(project?.set ?? []);
  const nodes = findRealNodes(files);
  const added: AddedSetup = Object.assign({}, ...listAddedRisks().map((each) => each.read(options, nodes)));
  const clients = readTeamFiles(options);
  const setup: RealSetup = {
    nodes,
    zones: readDeclaredZones(options, nodes, files),
    topics: listRealTopics(files, { ...controller, ...broker }, clients),
    defaults: findTopicDefaults(files, { ...controller, ...broker }),
    clients,
    producers: listProducerAcks(options, producer),
    ...added,
  };
  const { basis, gaps } = inspectBasis(
    [brokerConfig, topics, ...listClientPaths(options)].filter((path) => path !== undefined),
    setup,
  );
  const { otherService } = nodes;
  const assessor = createAssessor(setup, project, change);
  const risks = assessor.findRisks(setup.topics);
  const plan = createPlan(files, setup, risks, assessor);
  const reassignment = measurePlan(plan);
  const ofSetup = formatSetupOptions(options, project);
  return {
    setup,
    plan,
    ...(reassignment && { reassignment }),
    risks: addRemedies(risks, setup, plan).map((risk) =>
      risk.command ? { ...risk, command: `${risk.command} ${ofSetup}`.trim() } : risk,
    ),
    isJudged: areRisksJudged(options, project),
    ...(otherService && { otherService }),
    basis,
    notChecked: [
      ...listUnreadValues(setup, files, { ...controller, ...broker }, zookeeper),
      ...gaps,
      ...(files.origin?.notChecked ?? []),
      ...listUnknowns(setup),
      ...listOperatorGaps(files),
    ],
  };
}

/** Without a project file, a script that names an experiment asks only about that experiment. */
export const areRisksJudged = (
  { suite }: Pick<RiskOptions, 'suite'>,
  project: Project | undefined,
): boolean => project !== undefined || includesNight(suite);

/**
 * What stops for as long as a zone is lost, apart from the topics for which the team accepts that.
 * @param added the broker settings of `--set`
 */
export function findZoneWeakness(
  files: SetupFiles,
  added: Readonly<Record<string, string>>,
  options: ZoneOptions,
  project: Project | undefined,
): TeamTraits['zoneWeakness'] {
  const nodes = findRealNodes(files);
  const zones = readDeclaredZones(options, nodes, files);
  if (zones === undefined || nodes.otherService) return undefined;
  const setup: RealSetup = { nodes, zones, topics: listKnownTopics(files, added) };
  if (listRules()['weak-quorum'].find(setup).length > 0) return 'quorum';
  const accepted = listAcceptances('rack-placement', project, undefined);
  return applyRule('rack-placement', setup, accepted).some(isOpenRisk) ? 'replicas' : undefined;
}

function listOperatorGaps({ brokerConfig }: SetupFiles): Gap[] {
  const names = listPossiblyIgnored(brokerConfig?.cluster, Object.keys(brokerConfig?.settings ?? {}));
  const subject = `whether production uses your ${names.join(' and ')}`;
  return names.length === 0 ? [] : [{ subject, reason: 'Strimzi ignores such settings before version 0.48' }];
}

/** The options with which another command gets the same setup. */
function formatSetupOptions(options: RiskOptions, project?: Project): string {
  const { brokerConfig, topics, clientConfig } = options;
  const client = parseClients(options.client).some(isDescribed) ? options.client : undefined;
  const paths = project
    ? { '--config': project.path === 'kafka-chaos.yaml' ? undefined : project.path }
    : {
        '--broker-config': brokerConfig,
        '--topics': topics,
        '--racks': options.racks,
        '--client-config': clientConfig,
        '--client': client,
      };
  return formatCommand(
    Object.entries(paths).flatMap(([flag, path]) => (path === undefined ? [] : [flag, path])),
  );
}

function createAssessor(
  setup: RealSetup,
  project: Project | undefined,
  change: string | undefined,
): Assessor {
  const names = listRiskNames().filter(
    (name) => setup.nodes.otherService === undefined || !listRules()[name]!.isAboutBrokers,
  );
  const ofRacks = listAcceptances('rack-placement', project, change);
  return {
    findRisks: (topics) =>
      names.flatMap((name) => applyRule(name, { ...setup, topics }, listAcceptances(name, project, change))),
    isRackLossAccepted: matchPatterns(ofRacks.flatMap(({ topics }) => (topics.length > 0 ? topics : '*'))),
  };
}

type Accepted = Acceptance & { key: string };

function applyRule(name: string, setup: RealSetup, acceptances: readonly Accepted[]): FoundRisk[] {
  const { isPerTopic, find } = listRules()[name]!;
  const findAs = (accepted: Accepted | undefined, topics = setup.topics): FoundRisk[] =>
    find({ ...setup, topics }).map((weakness) => ({
      name,
      ...weakness,
      ...(accepted && { accepted: { key: accepted.key, why: accepted.why } }),
    }));
  const whole = acceptances.find(({ topics }) => topics.length === 0);
  if (whole !== undefined || acceptances.length === 0) return findAs(whole);
  if (!isPerTopic)
    throw new UsageError(`the risk ${name} is not about single topics; remove "topics" from accept.${name}`);
  const matchers = acceptances.map(({ topics }) => matchPatterns(topics));
  const groups = Map.groupBy(setup.topics, (topic) => acceptances.find((_, i) => matchers[i]!(topic.name)));
  return [...groups].flatMap(([accepted, topics]) => findAs(accepted, topics));
}

/** For the risks of unavailable topics, the experiment that tests the same failure. */
const experimentsOfRisks: Partial<Record<string, string>> = {
  'too-few-replicas': 'broker-crashes',
  'replicas-out-of-sync': 'broker-crashes',
  'rack-placement': 'zone-is-lost',
};

function listAcceptances(name: string, project: Project | undefined, change: string | undefined): Accepted[] {
  const experiment = experimentsOfRisks[name];
  const ofTopics = experiment === undefined ? [] : ['all', change ?? experiment];
  return [name, ...ofTopics].flatMap((key) => {
    const entry = project?.accept[key];
    return entry && (key === name || entry.topics.length > 0) ? { key, ...entry } : [];
  });
}

/** `recommend` without a study: one set of timeouts for an objective, and the command that tests it. */

import { stripVTControlCharacters } from 'node:util';
import { group, paragraph, toInlines } from '../../base/document/blocks.ts';
import { renderTerminal } from '../../base/document/terminal.ts';
import { exitStatus, UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { maskCommand } from '../../base/secrets/mask-text.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import { wrapParagraph } from '../../base/text/words.ts';
import { isOpenRisk, listMissedRisks } from '../../judge/formats/risks.ts';
import { type Advice, advise, isMet, listAdvisedSettings } from '../../judge/timeouts/advise.ts';
import type { Failure } from '../../judge/timeouts/failures.ts';
import { findNewGroupProtocol } from '../../judge/timeouts/group-protocol.ts';
import { noteMissingAdvice } from '../../judge/timeouts/remarks.ts';
import { mayHaveTransactions, type Setting } from '../../judge/timeouts/situation.ts';
import type { Team } from '../../judge/timeouts/team.ts';
import { ofClassicGroups } from '../../kafka/clients/java-settings.ts';
import { formatValue, readsClientFile } from '../../model/cluster/libraries/index.ts';
import { omitOverridden } from '../../model/cluster/settings.ts';
import { formatClient, listClientPaths } from '../../model/cluster/team-client.ts';
import { formatRisks } from '../../reports/risks.ts';
import { describeRemark } from '../../reports/timeouts/sentences.ts';
import { formatCommandLine } from '../../session/layout.ts';
import { writeTextFile } from '../../session/options/arguments.ts';
import type { RequestOf, Terminal } from '../../session/options/command.ts';
import { assessRisks } from '../../session/risks/assess.ts';
import { addRequestRisks } from '../../session/risks/request-risks.ts';
import { compareWithStudy } from './compare-with-study.ts';
import type { recommendCommand } from './definition.ts';
import { describeSetting, formatAdvice } from './pages/text.ts';
import { patchTeamFiles } from './patch-files.ts';
import { readTeam } from './read-team.ts';

/** @returns the exit status: 1 if no set of timeouts meets the objective */
export function recommendTimeouts(flags: RequestOf<typeof recommendCommand>, terminal: Terminal): number {
  const { dir: names, maxOutage, out } = flags;
  if ((flags.svg ?? flags.maxFalseFailovers) !== undefined)
    throw new UsageError('--svg and --max-false-failovers need a study or the folder of a sweep');
  const { team, syntax, files, hasUnreadStreams } = readTeam(flags, terminal);
  const ofFiles = assessRisks(files, flags, terminal.project);
  const assessment = addRequestRisks(ofFiles, team.serviceClients ?? [], flags, terminal.project);
  const hasRisks = assessment.risks.some(isOpenRisk);
  const weakDefaults = !files.topics?.length && explainWeakDefaults(team);
  const lacksReplicas =
    Boolean(weakDefaults) ||
    assessment.risks.some((risk) => isOpenRisk(risk) && risk.name === 'too-few-replicas');
  // Too few replicas miss any objective, even without a project file.
  const isJudged = assessment.isJudged || (lacksReplicas && maxOutage !== undefined);
  const advice = advise(team, maxOutage ?? 0);
  const answers = names
    .flatMap((name) => findSettings(name, advice))
    .map((each) => describeSetting(each, maxOutage === undefined ? undefined : advice));
  const gaps = [...team.clients, 'service']
    .flatMap((owner) => noteMissingAdvice(team, owner) ?? [])
    .map(describeRemark);
  const remediesIn = terminal.project && `"${programName} run --dry-run"`;
  const patch =
    maxOutage === undefined
      ? []
      : patchTeamFiles(advice, { flags, files, team, risks: ofFiles.risks }, terminal.say);
  const assumptions = listAssumptions(
    flags,
    advice.find(({ situation }) => situation.seen)?.situation ?? team,
  );
  const ofStudies = names
    .flatMap((name) => (maxOutage && compareWithStudy(name, team, advice, maxOutage)) || [])
    .map((text) => wrapParagraph(text));
  const format = (isBrief: boolean): string => {
    const gapsIn = isBrief ? '--verbose' : undefined;
    const hasCosts = isBrief && maxOutage !== undefined && advice.some(({ changes }) => changes.length > 0);
    const paragraphs = [
      hasRisks &&
        `${formatRisks({ ...assessment, isJudged }, [], { remediesIn, gapsIn })}No timeout removes these risks.`,
      weakDefaults && wrapParagraph(weakDefaults),
      ...gaps.map((gap) => wrapParagraph(gap)),
      hasUnreadStreams && wrapParagraph(unreadStreams),
      explainRefusedSettings(advice),
      [...new Set(answers)].join('\n'),
      ...ofStudies,
      ...formatAdvice(advice, { maxOutageMs: maxOutage, syntax, lacksReplicas, isBrief }),
      renderTerminal(
        group(
          hasCosts && mentionCosts,
          patch.map((each) => paragraph(...toInlines(each))),
        ),
      ),
      ...(maxOutage === undefined ? [] : formatProofs(advice, maxOutage, terminal)),
      wrapParagraph(assumptions.join(' ')),
      !hasRisks &&
        ((!isBrief && files.topics) ||
          assessment.risks[0] ||
          assessment.notChecked.find((each) => each.isUnreadValue)) &&
        formatRisks(assessment, [], { gapsIn }).trimEnd(),
    ];
    return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
  };
  process.stdout.write(format(!flags.verbose));
  if (out !== undefined)
    writeTextFile(
      out,
      `# Recommended timeouts\n\n\`\`\`\n${stripVTControlCharacters(format(false))}\`\`\`\n`,
    );
  const isReached = advice.every(isMet) && !lacksReplicas && listMissedRisks(assessment).length === 0;
  return isReached || maxOutage === undefined ? exitStatus.passed : exitStatus.failed;
}

const mentionCosts = 'Each new value has a cost. Read it with --verbose before you apply the value.';

const unreadStreams =
  'Not checked: your Kafka Streams application. This advice is only for the other producers and consumers of the file. For advice on Kafka Streams, pass a copy of the file without their settings.';

function explainRefusedSettings(all: readonly Advice[]): string | undefined {
  const refusing = all
    .map(({ situation }) => situation)
    .filter(({ library }) => library === 'java' || library === 'librdkafka')
    .find((situation) => findNewGroupProtocol(situation) === 'consumer');
  const names = ofClassicGroups.filter((name) => refusing?.settings.consumer?.[name] !== undefined);
  if (names.length === 0) return undefined;
  return wrapParagraph(
    `Remove ${names.join(' and ')} from the settings of your consumers. With group.protocol=consumer, current versions of the Java client and librdkafka refuse to start with such a setting.`,
  );
}

/** Without the topics, the brokers' defaults are all that is known about their replicas. */
function explainWeakDefaults({ settings: { broker = {} } }: Team): string | undefined {
  const { 'default.replication.factor': replicas, 'min.insync.replicas': minIsr = '1' } = broker;
  // A complete list of settings has Kafka's default of one replica, even if no topic uses it.
  return Number(replicas) > 1 && Number(replicas) <= Number(minIsr)
    ? `With default.replication.factor=${replicas} and min.insync.replicas=${minIsr}, writes with acks=all fail until a failed broker is back. If your topics have more replicas, pass them with --topics.`
    : undefined;
}

/** @throws UsageError if the advice never changes such a setting */
function findSettings(wanted: string, advice: readonly Advice[]): Setting[] {
  const { situation } = advice[0]!;
  const all = advice.flatMap((each) => listAdvisedSettings(each.situation));
  const found = all.filter(({ key, name }) => wanted === key || wanted === name);
  if (found.length > 0) return found;
  if (wanted.startsWith('transaction') && !mayHaveTransactions(situation))
    throw new UsageError(
      `your files show no transactions, so ${wanted} has no effect; if you use them, specify --expect exactly-once`,
    );
  const similar = suggestNames(wanted, [...new Set(all.map(({ name }) => name))]);
  throw new UsageError(
    `there is no advice for ${wanted} with --client ${situation.library} and --mode ${situation.mode}; ${similar || `compare its values with "${programName} sweep"`}`,
  );
}

function listAssumptions(flags: RequestOf<typeof recommendCommand>, team: Omit<Team, 'clients'>): string[] {
  const { mode, settings, transactions, hasService, provider, seen } = team;
  const { brokerConfig } = flags;
  const [clientConfig] = listClientPaths(flags);
  return [
    brokerConfig === undefined && "Without --broker-config, the advice starts from Kafka's defaults.",
    provider !== undefined &&
      `The estimates assume that ${provider} replaces a failed broker as Apache Kafka does.`,
    clientConfig === undefined &&
      'Without --client-config, the advice starts from the defaults of your client library.',
    Boolean(hasService && clientConfig) &&
      `Your service is assumed to have the settings of ${flags.clientConfig ? '--client-config' : 'the clients with its library'}.`,
    transactions === undefined &&
      'If you use transactions, specify --expect exactly-once, because they need further settings.',
    seen !== undefined && 'Values that the requests of your service showed in its last run take precedence.',
    transactions === 'none' &&
      seen === undefined &&
      flags.expect === undefined &&
      'Your files show no transactions; if you use them, specify --expect exactly-once.',
    mode === 'zk' &&
      settings.zookeeper?.tickTime === undefined &&
      'ZooKeeper is assumed to have a tickTime of 2000; specify another value with --set zookeeper:tickTime=MS.',
  ].filter((each) => each !== false);
}

function listTestedSettings({ changes, situation }: Advice): string[] {
  // The built-in services have shorter defaults than their libraries.
  const kept = listAdvisedSettings(situation)
    .filter(({ key }) => key === 'session.timeout.ms' || key === 'transaction.timeout.ms')
    .map((each) => ({ ...each, value: each.current }));
  const tested = [...kept, ...changes.filter(({ isOfStreams }) => !isOfStreams)].filter(
    ({ library }) => library === undefined || readsClientFile(library),
  );
  const values = new Map(
    tested.map(({ role, library, key, name, value }) => [
      `${role}:${name}`,
      formatValue(library, key, value),
    ]),
  );
  return Array.from(values, (pair) => pair.join('=')).sort();
}

const setupOptions = [
  '--config',
  '--no-config',
  '--kafka',
  '--broker-config',
  '--client-config',
  '--topics',
  '--racks',
  '--advice-for',
  '--zones',
];

/** A project can have a smaller test cluster, which is quicker for the tests of a service. */
const brokersForFailover = 3;

/** No built-in consumer joins such a group, so its crash would not test the advice. */
const hasStreamsGroup = ({ situation }: Advice): boolean => findNewGroupProtocol(situation) === 'streams';

/** The experiments that should pass with the advice; undefined for the whole suite. */
function listProofs(
  all: readonly Advice[],
  maxOutageMs: number,
  startsService: boolean,
): string[] | undefined {
  const listExperiments = ({ experiments, ofClients }: Failure): readonly string[] =>
    ofClients === undefined || startsService ? experiments : [ofClients];
  const failing = all.flatMap((advice) =>
    advice.outages.flatMap(({ failure, advisedMs }) =>
      advisedMs > maxOutageMs || (failure.isOfConsumer && !startsService && hasStreamsGroup(advice))
        ? listExperiments(failure)
        : [],
    ),
  );
  const fitsSuite = all.every(
    ({ situation }) =>
      mayHaveTransactions(situation) &&
      situation.pauseMs !== undefined &&
      !situation.hasZones &&
      !situation.hasSingleBroker,
  );
  if (failing.length === 0 && fitsSuite) return undefined;
  const estimated = all.flatMap(({ outages }) => outages.flatMap(({ failure }) => listExperiments(failure)));
  return [...new Set(estimated).difference(new Set(failing))];
}

function formatProofs(all: readonly Advice[], maxOutageMs: number, { typed, project }: Terminal): string[] {
  // --service-client names the library of a service, but does not start one.
  const startsService = project?.service !== undefined;
  const typedSettings = typed?.options.flatMap(([flag, value]) => (flag === '--set' ? value! : [])) ?? [];
  const lines = all.flatMap((advice) => {
    const { mode, pauseMs, library, owners, hasSingleBroker } = advice.situation;
    // The clients of a described team are tested together, because each may have only one role.
    const team = advice.situation.describedClients?.filter((each) => readsClientFile(each.library));
    const together = team ? all : [advice];
    const experiments = listProofs(together, maxOutageMs, startsService);
    if (experiments?.length === 0 || owners.length === 0) return [];
    // Only the team's own service can test the other libraries.
    if (!readsClientFile(library) && !owners.includes('service')) return [];
    const client =
      team?.map(formatClient).join() || (owners.find((name) => name.startsWith(library)) ?? library);
    const tested = together.flatMap(listTestedSettings);
    const pauses = pauseMs === undefined ? [] : ['broker-pauses'];
    const words = [
      ...['run', ...(experiments ? [...experiments, ...pauses] : ['--suite', 'timeout-advice'])],
      ...['--mode', mode, ...(readsClientFile(library) ? ['--client', client] : [])],
      ...(project?.brokers === 1 && !hasSingleBroker ? ['--brokers', `${brokersForFailover}`] : []),
      ...['--max-outage', `${maxOutageMs / 1_000}s`],
      ...(pauseMs === undefined ? [] : ['--longest-pause', `${Math.ceil(pauseMs) / 1_000}s`]),
      ...(typed?.options ?? []).filter(([flag]) => setupOptions.includes(flag)).flat(),
      ...omitOverridden([...typedSettings, ...tested]).flatMap((each) => ['--set', each]),
    ].filter((word) => word !== undefined);
    return formatCommandLine(`${programName} ${maskCommand(words)}`, 100);
  });
  const commands = [...new Set(lines)];
  const introduction = `${commands.length === 1 ? 'This command tests' : 'These commands test'} the estimates on a real cluster.${startsService ? ' Give your service the new settings first.' : ''}`;
  const limits = startsService ? [] : [...new Set(all.flatMap((advice) => describeUntested(advice) ?? []))];
  return commands.length === 0 ? [] : [wrapParagraph([introduction, ...limits].join(' ')), ...commands];
}

/** What a run without the team's own service leaves out. */
function describeUntested(advice: Advice): string | undefined {
  const { library } = advice.situation;
  if (!readsClientFile(library))
    return `The settings for ${library === 'other' ? 'your library' : library} are not tested, because your project file starts no service.`;
  return hasStreamsGroup(advice)
    ? 'The crash of a consumer is not tested, because no built-in service joins a streams group.'
    : undefined;
}

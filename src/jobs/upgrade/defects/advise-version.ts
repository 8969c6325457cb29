/** `upgrade` without `--to`: shows the candidates side by side, and says why one of them wins. */

import { bold, type Content, command, group, paragraph, table } from '../../../base/document/blocks.ts';
import { renderTerminal } from '../../../base/document/terminal.ts';
import { exitStatus, UsageError } from '../../../base/errors.ts';
import { programName } from '../../../base/program-name.ts';
import { joinWithAnd, joinWithOr } from '../../../base/text/words.ts';
import { readSetup } from '../../../kafka/setup/read-setup.ts';
import { explainUnsupported, modeNames } from '../../../model/cluster/mode.ts';
import { type DefectSetup, findPlannedFix, isCertain, type Match } from '../../../model/defects/match.ts';
import { listOpenTraits } from '../../../model/defects/open-traits.ts';
import { traitNames } from '../../../model/defects/traits.ts';
import { readDefectSetup } from '../../../session/defects/read-defect-setup.ts';
import type { Terminal } from '../../../session/options/command.ts';
import { formatRepeatCommand } from '../../../session/repeat-command.ts';
import { readTeamCluster } from '../../../session/team-cluster.ts';
import type { UpgradeFlags } from '../definition.ts';
import { describeStage, listStagesWith } from '../model/stages.ts';
import { askAboutTraits, listIds, nameSerious, referToProvider } from '../pages/known-defects.ts';
import { readPresentCluster } from '../read-upgrade.ts';
import { describeRemedy, listGaps, selectDefects } from './check-defects.ts';
import {
  type Candidate,
  type Choice,
  chooseVersion,
  findDecidingCriterion,
  listAdded,
  listBlocking,
  listPossible,
  listSerious,
} from './choose-version.ts';
import { isLeftToProvider, type TeamCatalogue } from './weigh-defects.ts';

interface Advice extends Choice {
  catalogue: TeamCatalogue;
  setup: DefectSetup;
}

/** @returns the exit status */
export function adviseVersion(
  flags: UpgradeFlags,
  { say, typed, project }: { [Key in 'say' | 'typed' | 'project']: Terminal[Key] },
): number {
  // The advice starts no client and no service, so it does not need their packages.
  const files = readSetup(flags, say);
  const cluster = readPresentCluster(flags, { files, cluster: readTeamCluster(flags, files) });
  const sources = { files, options: flags, project };
  const problem = explainUnsupported(cluster.mode, cluster.version);
  if (problem !== undefined) throw new UsageError(problem);
  const catalogue = selectDefects(sources);
  const setup = readDefectSetup(sources, cluster);
  const choice = chooseVersion(catalogue, setup);
  if (choice === undefined) {
    const answer = `The catalogue of ${catalogue.date} knows no release that is newer than Kafka ${setup.version}. To rehearse an upgrade to one, add --to.`;
    process.stdout.write(`${renderTerminal(answer)}\n`);
    return exitStatus.passed;
  }
  const advice = { catalogue, setup, ...choice };
  const { route } = choice.winner;
  const { provider, date } = catalogue;
  const replace = { '--to': [route.to], '--then': [] };
  const next = typed ? formatRepeatCommand(typed, { replace }) : `upgrade --to ${route.to}`;
  const gaps = listGaps(catalogue, { route, before: setup, after: setup }).map(({ subject }) => subject);
  const text = renderTerminal(
    choice.stays ? adviseStaying(advice) : adviseUpgrade(advice),
    compareCandidates(advice),
    group(
      describeQuestions(advice),
      gaps.length > 0 && `Not checked: ${gaps.join('; ')}.`,
      provider !== undefined && `Check which versions ${provider} offers.`,
      `The defects are model-labelled, as of ${date}. ${choice.stays ? 'To upgrade anyway,' : 'To'} see what must change first:`,
      command([`  ${programName} ${next} --dry-run`]),
    ),
  );
  process.stdout.write(`${text}\n`);
  return exitStatus.passed;
}

const getIds = (matches: readonly Match[]): string[] => matches.map(({ defect }) => defect.id);

function adviseStaying({ catalogue, setup, winner }: Advice): Content {
  const added = listAdded(winner);
  const certain = added.filter(isCertain);
  const [verb, named] = certain.length > 0 ? ['adds', certain] : ['may add', added];
  return group(
    paragraph(
      bold(`Stay on Kafka ${setup.version}.`),
      ` The best upgrade, to ${winner.route.to}, ${verb} ${nameSerious(getIds(named))}.`,
    ),
    describePlannedFixes(catalogue, named),
  );
}

function adviseUpgrade(advice: Advice): Content {
  const { catalogue, winner } = advice;
  const { route, stopover } = winner;
  const stages = listStagesWith(route, stopover).map(describeStage);
  const whyStop = stopover ? ` On ${stopover}, convert your Strimzi resources to the v1 API.` : '';
  return group(
    paragraph(bold(`Upgrade to Kafka ${route.to}.`), ` ${explainChoice(advice)}`),
    stages.length > 1 && `First ${stages.join(', then ')}.${whyStop}`,
    describeWinner(advice),
    describePlannedFixes(catalogue, listSerious(winner)),
  );
}

/** Says what is wrong with each newer candidate. */
function explainChoice({ candidates, winner }: Advice): string {
  const explain = (other: Candidate): string => {
    const criterion = findDecidingCriterion(winner, other);
    if (criterion === 'unpatched') return 'had no bug-fix release yet';
    if (criterion === 'blocking') return nameSerious(getIds(listBlocking(other)));
    const list = { serious: listSerious, added: listAdded, possible: listPossible }[criterion!];
    const own = getIds(list(winner));
    const further = list(other).filter(({ defect }) => !own.includes(defect.id));
    return nameSerious(getIds(further)) + (further.some(isCertain) ? '' : ', which may apply to you');
  };
  const newer = candidates.slice(candidates.indexOf(winner) + 1);
  const reasons = Array.from(Map.groupBy(newer, explain), ([reason, same]) => {
    const versions = joinWithAnd(same.map(({ route }) => route.to));
    return ` ${versions} ${same.length > 1 ? 'have' : 'has'} ${reason}.`;
  });
  const best = candidates.length > 1 ? 'No candidate has fewer serious defects for your setup.' : '';
  return (best || 'It is the only candidate.') + reasons.join('');
}

function describeWinner({ catalogue, winner }: Advice): Content {
  const blocking = listBlocking(winner);
  const others = listSerious(winner).filter((each) => !blocking.includes(each));
  const avoidable = getIds(others.filter(({ consequence }) => consequence === 'workaround'));
  const ofProvider = getIds(others.filter((each) => isLeftToProvider(catalogue, each)));
  const lasting = getIds(others.filter(({ defect }) => defect.workaround === undefined));
  const added = getIds(listAdded(winner).filter(isCertain));
  const sentences = [
    ...Array.from(
      Map.groupBy(blocking, describeRemedy),
      ([remedy, same]) => `Because of ${listIds(getIds(same))}, ${remedy}.`,
    ),
    avoidable.length > 0 && `You will need a workaround for ${listIds(avoidable)}.`,
    lasting.length > 0 && `There is no workaround for ${listIds(lasting)}.`,
    added.length > 0 && `Your present version does not have ${listIds(added)}.`,
    catalogue.provider !== undefined && referToProvider(catalogue.provider, winner.route, ofProvider),
  ];
  return sentences.filter(Boolean).join(' ');
}

function describePlannedFixes(catalogue: TeamCatalogue, matches: readonly Match[]): Content {
  const byRelease = Map.groupBy(matches, (match) => findPlannedFix(catalogue, match));
  byRelease.delete(undefined);
  return Array.from(
    byRelease,
    ([release, same]) => `Kafka ${release} will fix ${listIds(getIds(same))}, but is not released yet.`,
  ).join(' ');
}

function compareCandidates({ candidates, setup }: Advice): Content {
  const count = (title: string, select: (candidate: Candidate) => readonly unknown[]): string[] => [
    title,
    ...candidates.map((candidate) => String(select(candidate).length)),
  ];
  return table({
    heads: [
      `from ${setup.version} (${modeNames[setup.mode]}) to`,
      ...candidates.map(({ route }) => route.to),
    ],
    rows: [
      count('serious defects', listSerious),
      count('of these, No-go', listBlocking),
      count('serious, but may not apply', listPossible),
      count('lesser defects', ({ exposed }) =>
        exposed.filter((e) => e.consequence === 'lesser' && isCertain(e)),
      ),
      count('defects that it cures', ({ cured }) => cured.filter(isCertain)),
    ],
  });
}

/** Says which answers would change the advice. */
function describeQuestions({ catalogue, setup, ...choice }: Advice): Content {
  const traits = listOpenTraits(choice.candidates.flatMap(listPossible), setup);
  const conclude = ({ stays, winner }: Choice): string =>
    stays ? `stay on ${setup.version}` : `take ${winner.route.to}`;
  const others = [true, false].flatMap((answer) => {
    const byAdvice = Map.groupBy(traits, (trait) =>
      conclude(chooseVersion(catalogue, { ...setup, traits: { ...setup.traits, [trait]: answer } })!),
    );
    byAdvice.delete(conclude(choice));
    return Array.from(byAdvice, ([advice, same]) => {
      const uses = same.map((trait) => `${answer ? '' : 'do not use '}${traitNames[trait]}`);
      return `If you ${answer ? 'use ' : ''}${joinWithOr(uses)}, ${advice}.`;
    });
  });
  return [others.join(' '), traits.length > 0 && paragraph(...askAboutTraits(traits))];
}

/** `upgrade` without `--to`: shows the candidates side by side, and says why one of them wins. */

import { bold, type Content, command, group, paragraph, table } from '../../../base/document/blocks.ts';
import { renderTerminal } from '../../../base/document/terminal.ts';
import { exitStatus, UsageError } from '../../../base/errors.ts';
import { programName } from '../../../base/program-name.ts';
import { joinWithAnd, joinWithOr, shortenList } from '../../../base/text/words.ts';
import { readSetup } from '../../../kafka/setup/read-setup.ts';
import { findManager } from '../../../kafka/setup/real-state.ts';
import { explainUnsupported, modeNames } from '../../../model/cluster/mode.ts';
import { type DefectSetup, isCertain, type Match } from '../../../model/defects/match.ts';
import { listOpenTraits } from '../../../model/defects/open-traits.ts';
import { traitNames } from '../../../model/defects/traits.ts';
import { readDefectSetup } from '../../../session/defects/read-defect-setup.ts';
import type { Terminal } from '../../../session/options/command.ts';
import { formatRepeatCommand } from '../../../session/repeat-command.ts';
import { readTeamCluster } from '../../../session/team-cluster.ts';
import type { UpgradeFlags } from '../definition.ts';
import { describeStage, listStages } from '../model/stages.ts';
import { askAboutTraits } from '../pages/known-defects.ts';
import { readPresentCluster } from '../read-upgrade.ts';
import { describeRemedy, listGaps, selectDefects } from './check-defects.ts';
import {
  type Candidate,
  chooseCandidate,
  findDecidingCriterion,
  listBlocking,
  listCandidates,
  listSerious,
} from './choose-version.ts';
import type { TeamCatalogue } from './weigh-defects.ts';

interface Advice {
  catalogue: TeamCatalogue;
  setup: DefectSetup;
  candidates: Candidate[];
  winner: Candidate;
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
  const candidates = listCandidates(catalogue, setup);
  const winner = chooseCandidate(candidates);
  if (winner === undefined) {
    const answer = `The catalogue of ${catalogue.date} knows no release that is newer than Kafka ${setup.version}. To rehearse an upgrade to one, add --to.`;
    process.stdout.write(`${renderTerminal(answer)}\n`);
    return exitStatus.passed;
  }
  const advice = { catalogue, setup, candidates, winner };
  const { route } = winner;
  const manager = findManager(files);
  const stages = listStages(route).map(describeStage);
  const replace = { '--to': [route.to], '--then': [] };
  const next = typed ? formatRepeatCommand(typed, { replace }) : `upgrade --to ${route.to}`;
  const gaps = listGaps(catalogue, { route, before: setup, after: setup }).map(({ subject }) => subject);
  const text = renderTerminal(
    group(
      paragraph(bold(`Upgrade to Kafka ${route.to}.`), ` ${explainChoice(advice)}`),
      stages.length > 1 && `First ${stages.join(', then ')}.`,
      describeWinner(winner),
    ),
    compareCandidates(advice),
    group(
      describeQuestions(advice),
      gaps.length > 0 && `Not checked: ${gaps.join('; ')}.`,
      manager !== undefined && manager !== 'Strimzi' && `Check which versions ${manager} offers.`,
      `The defects are model-labelled, as of ${catalogue.date}. To see what must change first:`,
      command([`  ${programName} ${next} --dry-run`]),
    ),
  );
  process.stdout.write(`${text}\n`);
  return exitStatus.passed;
}

const listIds = (matches: readonly Match[]): string =>
  shortenList(matches.map(({ defect }) => defect.id).join(', '), 2);

/** Says what is wrong with each newer candidate. */
function explainChoice({ candidates, winner }: Advice): string {
  const own = listSerious(winner).map(({ defect }) => defect);
  const explain = (other: Candidate): string => {
    if (findDecidingCriterion(winner, other) === 'unpatched') return 'had no bug-fix release yet';
    const further = listSerious(other).filter(({ defect }) => !own.includes(defect));
    return `the serious ${further.length > 1 ? 'defects' : 'defect'} ${listIds(further.length > 0 ? further : listBlocking(other))}`;
  };
  const newer = candidates.slice(candidates.indexOf(winner) + 1);
  const reasons = Array.from(Map.groupBy(newer, explain), ([reason, same]) => {
    const versions = joinWithAnd(same.map(({ route }) => route.to));
    return ` ${versions} ${same.length > 1 ? 'have' : 'has'} ${reason}.`;
  });
  const best = candidates.length > 1 ? 'No candidate has fewer serious defects for your setup.' : '';
  return (best || 'It is the only candidate.') + reasons.join('');
}

function describeWinner(winner: Candidate): Content {
  const blocking = listBlocking(winner);
  const others = listSerious(winner).filter((each) => !blocking.includes(each));
  const [avoidable, lasting] = [true, false].map((wanted) =>
    others.filter(({ consequence }) => (consequence === 'workaround') === wanted),
  );
  const added = others.filter(({ isNew, defect }) => isNew && defect.during === 'operation');
  const sentences = [
    ...Array.from(
      Map.groupBy(blocking, describeRemedy),
      ([remedy, same]) => `Because of ${listIds(same)}, ${remedy}.`,
    ),
    avoidable!.length > 0 && `You will need a workaround for ${listIds(avoidable!)}.`,
    lasting!.length > 0 && `There is no workaround for ${listIds(lasting!)}.`,
    added.length > 0 &&
      `Your present version does not have ${listIds(added)}, so consider waiting for a fix.`,
  ];
  return sentences.filter(Boolean).join(' ');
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
      count('serious, but may not apply', ({ exposed }) =>
        exposed.filter((e) => e.consequence === 'unknown'),
      ),
      count('lesser defects', ({ exposed }) =>
        exposed.filter((e) => e.consequence === 'lesser' && isCertain(e)),
      ),
      count('defects that it cures', ({ cured }) => cured.filter(isCertain)),
    ],
  });
}

/** An unknown trait decides nothing, so the advice says which answers would change it. */
function describeQuestions({ catalogue, setup, candidates, winner }: Advice): Content {
  const traits = listOpenTraits(
    candidates.flatMap(({ exposed }) => exposed),
    setup,
  );
  const byWinner = Map.groupBy(traits, (trait) => {
    const answered = { ...setup, traits: { ...setup.traits, [trait]: true } };
    return chooseCandidate(listCandidates(catalogue, answered))!.route.to;
  });
  byWinner.delete(winner.route.to);
  const others = Array.from(
    byWinner,
    ([version, same]) => `If you use ${joinWithOr(same.map((trait) => traitNames[trait]))}, take ${version}.`,
  );
  return [others.join(' '), traits.length > 0 && paragraph(...askAboutTraits(traits))];
}

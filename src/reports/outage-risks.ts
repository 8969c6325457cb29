/** The objectives that a team's timeouts cannot guarantee, in words. */

import { programName } from '../base/program-name.ts';
import { formatDuration } from '../base/text/words.ts';
import type { OutageRisk } from '../judge/formats/risks.ts';

/** Any other estimate is only an upper bound. */
const isCertain = ({ atLeastMs = 0, limitMs }: OutageRisk): boolean => atLeastMs > limitMs;

export const createOutageHeadline = (risks: readonly OutageRisk[]): string =>
  risks.some(isCertain)
    ? 'Your limit for outages cannot be met with your timeouts'
    : 'Your timeouts allow an outage that is longer than your limit';

/** Ends the headline of a night that has met its objectives. */
export const qualifyPass = ({ setting, atMostMs }: OutageRisk): string =>
  `but with ${setting}, an outage can last ${formatDuration(atMostMs)} in another run`;

/** For the terminal. The report has the outage that each timeout allows. */
export function nameOutageRisks(risks: readonly OutageRisk[]): string[] {
  if (risks.length === 0) return [];
  const settings = [...new Set(risks.map(({ setting }) => setting))].join(', ');
  return [`${createOutageHeadline(risks)}: ${settings}. The report has the remedy.`];
}

/** The remedy stands once, after the last risk, because only a limit above all outages removes the notice. */
export function describeOutageRisks(risks: readonly OutageRisk[]): { title: string; lines: string[] }[] {
  const groups = Map.groupBy(risks, ({ isAccepted }) => isAccepted);
  return [...groups.values()].flatMap((group) =>
    group.map((risk) => ({
      title: `${risk.setting} (${risk.source})`,
      lines: [describeOutage(risk), ...(risk === group.at(-1) ? [describeRemedy(group)] : [])],
    })),
  );
}

function describeOutage(risk: OutageRisk): string {
  const { failure, limitMs, atMostMs, atLeastMs } = risk;
  const [limit, longest] = [limitMs, atMostMs].map(formatDuration);
  const length =
    atLeastMs === undefined
      ? `can last up to ${longest}`
      : `lasts between ${formatDuration(atLeastMs)} and ${longest}`;
  return `If ${failure}, the outage ${length}, and your limit is ${limit}.`;
}

function describeRemedy(risks: readonly OutageRisk[]): string {
  const where = risks[0]!.isAccepted ? ' under "accept"' : '';
  const longestMs = Math.max(...risks.map(({ atMostMs }) => atMostMs));
  const raise = `raise max-outage${where} to ${Math.ceil(longestMs / 1_000)}s`;
  const remedy = risks.every(({ isFixed }) => isFixed)
    ? `You cannot change ${risks.length === 1 ? 'this timeout' : 'these timeouts'}, so ${raise}.`
    : `Either ${raise}, or change your timeouts as "${programName} recommend" advises.`;
  return risks.every(isCertain) ? remedy : `A run that passes does not rule this out. ${remedy}`;
}

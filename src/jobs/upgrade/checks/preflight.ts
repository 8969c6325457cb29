/** What the check of the user's files contributes to the verdict. */

import { pluralize } from '../../../base/text/words.ts';
import type { CheckResult } from '../../../judge/extensions/check.ts';
import type { Preflight, UpgradeRequest } from '../model/upgrade-json.ts';

export const changesTitle = 'What must change first';
export const preflightTitle = 'Checks of your files before the rehearsal';

/** The problems that make a rehearsal pointless. */
export const listBlockers = (preflight: Preflight | undefined): string[] =>
  (preflight?.findings ?? []).filter(({ severity }) => severity === 'blocking').map(({ problem }) => problem);

export function checkPreflight({ findings, notChecked: gaps }: Preflight): CheckResult {
  const id = 'preflight';
  const title = preflightTitle;
  const required = findings.filter(({ severity }) => severity === 'required');
  const notices = findings.flatMap(({ problem, acceptedBecause }) =>
    acceptedBecause === undefined ? [] : `${problem}; your project file accepts this: ${acceptedBecause}`,
  );
  if (required.length === 0) {
    const finding = findings.length === 0 ? 'no findings' : pluralize(findings.length, 'optional change');
    return { id, title, state: 'held', finding, gaps, notices };
  }
  const finding = `${pluralize(required.length, 'required change')} under "${changesTitle}" in upgrade.html`;
  const claims = [`this verdict is valid only with the ${finding}, and not for your files as they are`];
  return { id, title, state: 'not-checked', finding, claims, gaps, notices };
}

/** The first of the grounds that a decision has proved. */
export const listConditions = ({ configuration }: UpgradeRequest): readonly string[] =>
  (configuration?.preflight && checkPreflight(configuration.preflight).claims) ?? [];

import { pluralize } from '../../../base/text/words.ts';
import type { CheckResult } from '../../../judge/extensions/check.ts';
import type { KnownDefects } from '../model/upgrade-json.ts';

/** A defect that is a No-go prevents the run, so this check never fails. */
export function checkKnownDefects({ exposed, hasGaps }: KnownDefects): CheckResult {
  const check = { id: 'known-defects', title: 'No serious defect of Kafka is known for your setup' };
  const serious = exposed.filter(({ consequence }) => consequence !== 'lesser');
  if (serious.length === 0)
    return hasGaps
      ? { ...check, state: 'not-checked', finding: 'none in the versions that were checked', gaps: [] }
      : { ...check, state: 'held', finding: 'none' };
  const unknown = serious.filter(({ consequence }) => consequence === 'unknown');
  const finding = serious.map(({ id, onlyWith }) => (onlyWith ? `possibly ${id}` : id)).join(', ');
  const gap = {
    subject: `whether ${pluralize(unknown.length, 'serious defect')} of Kafka can hit you`,
    reason: 'your files do not show all of your setup',
    // The terminal asks for the missing traits itself.
    isMinorInUpgrade: true,
  };
  return { ...check, state: 'not-checked', finding, gaps: unknown.length > 0 ? [gap] : [] };
}

/** The standby cluster differs from the primary, or a group resumed at the wrong place. */
import { listCauses } from '../../../features/mirror/explain.ts';
import { splitMeasure } from '../../extensions/installed.ts';
import type { Explanation, Miss } from '../misses.ts';

export function findMirrorDamage({ run, expectation }: Miss): Explanation<{ causes: string[] }> | undefined {
  const { part, field } = splitMeasure(expectation.measure);
  if (run.mirror === null || part !== 'mirror') return undefined;
  const about = /skipped|reread/.exec(field)?.[0] ?? (/lost|Ms$/.test(field) ? undefined : 'copy');
  const causes = listCauses(run.mirror).flatMap((cause) => (cause.about === about ? cause.id : []));
  return { evidence: { causes }, key: [field, ...causes] };
}

/** Which releases have a defect. A line is a minor release with its patches, such as 3.9. */

import { compareVersions, getRelease } from '../cluster/mode.ts';
import type { Defect } from './defect.ts';

/**
 * @param firstReleases the first release of each line that has a change. A line that is newer than all of
 *   them has the change from its start, and any other line never got it.
 */
export function hasChange(firstReleases: readonly string[], version: string): boolean {
  const ofLine = firstReleases.find((each) => getRelease(each) === getRelease(version));
  if (ofLine !== undefined) return compareVersions(version, ofLine) >= 0;
  return firstReleases.length > 0 && firstReleases.every((each) => compareVersions(version, each) > 0);
}

export const isAffected = ({ introduced, fixed }: Defect, version: string): boolean =>
  hasChange(introduced, version) && !hasChange(fixed, version);

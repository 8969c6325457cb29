/** The options by which a stored search is recognized. */
import type { Say } from '../../base/say.ts';
import { hasSearch, readSearch } from '../../jobs/explore/search-file.ts';
import { serviceRecords } from '../../session/options/shared-options.ts';
import { omit } from '../../session/project/conflicts.ts';
import type { Request } from './definitions/index.ts';

type Flags = Request<'explore'>;

/** As the first searches have stored them: numbers and modes as text, and no defaults. */
export function describeOptions({ mode, abortedInput, ...others }: Flags): string {
  const options = {
    ...(mode && { mode: mode.join() }),
    ...others,
    ...(abortedInput === false && { abortedInput }),
  };
  return JSON.stringify(options, (_, value) => (typeof value === 'number' ? `${value}` : value));
}

/** Earlier versions left out the service of a project file. Their searches continue as they began. */
export function fitToStoredSearch(flags: Flags, say: Say): Flags {
  const { out, input, builtInService, serviceHealth } = flags;
  if ((input ?? builtInService) === undefined || out === undefined || !hasSearch(out)) return flags;
  if (readSearch(out).hasService) return flags;
  say(`the search in ${out} does not check the records of your service; to check them, choose a new folder`);
  return omit(flags, [...Object.keys(serviceRecords), ...(serviceHealth ? [] : ['serviceCommand'])]) as Flags;
}

import { formatCount } from '../../base/text/words.ts';
import type { MeasuredService } from './measure/index.ts';

/** A clause for each error, the most telling first. */
export const quoteErrors = ({ errors = [] }: Pick<MeasuredService, 'errors'>): string[] =>
  errors.map(({ service, line, count, isBeforeExit }) =>
    isBeforeExit
      ? `before it exited, ${service} printed "${line}"`
      : `the log of ${service} has this error${count ? ` ${formatCount(count)} times` : ''}: "${line}"`,
  );

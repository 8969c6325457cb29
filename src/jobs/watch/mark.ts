import { exitStatus, UsageError } from '../../base/errors.ts';
import type { CommandOf } from '../../session/options/command.ts';
import type { watchCommands } from './definitions.ts';
import { addMark, cleanMark } from './marks.ts';

/** Succeeds without a watch, too, so that scripts can keep their marks. */
export const mark: CommandOf<typeof watchCommands.mark> = async ({ text: words }, { say }) => {
  const text = words.join(' ');
  if (cleanMark(text) === '')
    throw new UsageError('the mark is empty; describe what happened, such as "node drained"');
  if (addMark(text) === 0) say('no "watch" is running, so the mark was not recorded');
  return exitStatus.passed;
};

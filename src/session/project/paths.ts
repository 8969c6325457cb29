import { homedir } from 'node:os';
import { isAbsolute, join, relative } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { formatCommand } from '../../base/format-command.ts';
import { isPath } from '../../runner/experiment/data-file.ts';

/** @param folder of the project file */
export function relocatePath(written: string, folder: string): string {
  if (/[\p{Cc}\u2028\u2029]/u.test(written))
    throw new UsageError('in double quotes, a backslash begins an escape such as \\t; write the path with /');
  if (/\$[{A-Z]|%\w+%/.test(written))
    throw new UsageError('variables in paths are not replaced; pass this option on the command line');
  const path = written.replaceAll('\\', '/').replace(/^~(?=\/)/, homedir);
  if (isAbsolute(path)) return path;
  if (/^[a-z]:\//i.test(path))
    throw new UsageError(`${written} is on a Windows drive; write the path relative to this file`);
  return join(folder, path).replace(/\/$/, '');
}

/** For an experiment or a client: a name stays as it is, and a path must not turn into a name. */
export function relocateNameOrPath(text: string, folder: string): string {
  if (!isPath(text)) return text;
  const path = relocatePath(text, folder);
  return path.includes('/') ? path : `./${path}`;
}

/** With `&&`, the second program of `a & b` would start in the wrong folder. */
export function relocateCommand(command: string, folder: string): string {
  const path = relative('', folder);
  return path === '' ? command : `${formatCommand(['cd', `./${path}`])}; ${command}`;
}

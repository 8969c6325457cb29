/**
 * The example jobs are written for a project in the root of a repository. These functions move them to a
 * subfolder. A repository can have several projects, so each job also gets its own name and baseline.
 */
import { UsageError } from '../../base/errors.ts';

/** Other characters have a meaning in YAML, in a shell, or in the patterns of caches and artifacts. */
const plainPath = /^[\p{L}\p{N}_.][\p{L}\p{N}_.@+/ -]*$/u;

/**
 * @param folder the path from the root of the repository to the project
 * @throws UsageError if a job cannot refer to the folder
 */
export function nameJob(folder: string): string {
  if (folder === '') return 'kafka-chaos';
  if (!plainPath.test(folder))
    throw new UsageError(
      `a CI job cannot refer to the folder "${folder}"; use a folder whose path has only letters, digits, "-" and "_"`,
    );
  return `kafka-chaos-${folder.replaceAll(/[^\p{L}\p{N}_]+/gu, '-')}`;
}

/** GitHub applies `working-directory` only to commands. Actions and `hashFiles` start at the root. */
export const moveGithubJob = (text: string, folder: string): string =>
  text
    .replace(/^(name|concurrency): kafka-chaos/gm, `$1: ${nameJob(folder)}`)
    .replace(/^ {4}runs-on: .*\n/m, `$&    defaults:\n      run:\n        working-directory: ./${folder}\n`)
    .replaceAll(/(?<=path: )(?=nights|\$\{\{ env\.NIGHT)/g, `${folder}/`)
    .replaceAll(/hashFiles\(.*?\)/g, (call) => call.replaceAll(/'([^']+)'/g, `'${folder}/$1'`));

/** GitLab starts both scripts at the root, and looks for artifacts from there. */
export const moveGitlabJob = (text: string, folder: string): string =>
  text
    .replace(/^kafka-chaos:/m, `${nameJob(folder)}:`)
    .replaceAll(/^ {2}(after_)?script:\n/gm, `$&    - cd "./${folder}"\n`)
    .replaceAll(/paths: \[|junit: /g, `$&${folder}/`);

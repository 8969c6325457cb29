import { lastLines, runCommand } from '../../../base/run-command.ts';

/** @throws EnvironmentError with Maven's own reason */
export async function runMaven(args: readonly string[], folder: string): Promise<void> {
  await runCommand('mvn', ['--batch-mode', '--no-transfer-progress', '-Dstyle.color=never', ...args], {
    cwd: folder,
    // Maven reports the cause first, and then many lines of advice.
    complaint: (output) => /^\[ERROR\] (.*)$/m.exec(output)?.[1] ?? lastLines(output),
  });
}

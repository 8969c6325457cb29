import { fileURLToPath } from 'node:url';
import { isInstalled } from '../../base/installation.ts';
import { runAfterThisProcess } from '../../base/launch.ts';

const program = fileURLToPath(new URL(`../../cli.${isInstalled ? 'js' : 'ts'}`, import.meta.url));

/**
 * Runs a command of kafka-chaos when this process has ended, unless it is disposed before. A kill -9 comes
 * without a warning, and that is also how test runners end their processes.
 */
export const cleanAfterThisProcess = (...command: string[]): Disposable =>
  runAfterThisProcess(process.execPath, program, ...command);

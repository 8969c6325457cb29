import { isGlobal, isInstalled } from './installation.ts';

/** How the reader starts this program, for messages that name a command. */
export const programName = isGlobal ? 'kafka-chaos' : isInstalled ? 'npx kafka-chaos' : 'npm run chaos --';

/** The command that installs an optional npm package where this program finds it. */
export function describeInstallCommand(packageName: string): string {
  if (isGlobal) return `npm install --global ${packageName}`;
  return `npm install ${isInstalled ? '--save-dev' : '--no-save'} ${packageName}`;
}

import { isGlobal, isInstalled } from './installation.ts';

/** How the reader starts this program, for messages that name a command. */
export const programName = isGlobal ? 'kafka-chaos' : isInstalled ? 'npx kafka-chaos' : 'npm run chaos --';

/**
 * The command that installs an optional npm package where this program finds it. npm 12 runs an install
 * script only if it is allowed: by an option for a global package, and by package.json in a project.
 */
export function describeInstallCommand(name: string, { hasInstallScript = false } = {}): string {
  if (isGlobal) return `npm install --global ${hasInstallScript ? `--allow-scripts=${name} ` : ''}${name}`;
  // The package.json of a clone already allows the scripts.
  if (!isInstalled) return `npm install --no-save ${name}`;
  const allow = hasInstallScript ? `npm pkg set --json allowScripts.${name}=true && ` : '';
  return `${allow}npm install --save-dev ${name}`;
}

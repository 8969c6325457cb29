import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isInstalled, packageFolder } from './installation.ts';
import { runSyncAndShow } from './launch.ts';

/**
 * Finds a package that only some users install. Looks beside this program, and in the folder that it was
 * started in. A clone gets such a package with its test tools, which are installed now if necessary.
 * @returns the path of its main file
 */
export function findOptionalPackage(name: string): string | undefined {
  // Not after a failed lookup, because Node remembers that the package was missing.
  if (!isInstalled && isMissingTestTool(name)) {
    const start = join(packageFolder, 'src/start.mjs');
    runSyncAndShow([process.execPath, start, '--install']);
  }
  for (const place of [import.meta.url, join(process.cwd(), 'package.json')]) {
    try {
      return createRequire(place).resolve(name);
    } catch {}
  }
  return undefined;
}

function isMissingTestTool(name: string): boolean {
  const { devDependencies } = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8'));
  return name in devDependencies && !existsSync(join(packageFolder, 'node_modules', name));
}

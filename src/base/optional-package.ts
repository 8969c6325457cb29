import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isInstalled, packageFolder } from './installation.ts';

/**
 * Finds a package that only some users install. Looks beside this program, and in the folder that it was
 * started in. A clone gets such a package with its test tools, which are installed now if necessary.
 * @returns the path of its main file
 */
export function findOptionalPackage(name: string): string | undefined {
  const path = resolvePackage(name);
  if (path !== undefined || isInstalled || !isTestTool(name)) return path;
  spawnSync(process.execPath, [join(packageFolder, 'src/start.mjs'), '--install'], {
    stdio: ['ignore', 2, 2],
  });
  return resolvePackage(name);
}

function resolvePackage(name: string): string | undefined {
  for (const place of [import.meta.url, join(process.cwd(), 'package.json')]) {
    try {
      return createRequire(place).resolve(name);
    } catch {}
  }
  return undefined;
}

function isTestTool(name: string): boolean {
  return name in JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')).devDependencies;
}

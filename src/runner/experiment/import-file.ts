import { registerHooks } from 'node:module';
import { extname } from 'node:path';
import { pathToFileURL } from 'node:url';

const program = new URL(`../../index${extname(import.meta.filename)}`, import.meta.url).href;

/**
 * In the file, `kafka-chaos` is this program, even if it is installed elsewhere. TypeScript is an ES module,
 * even where `npm init` wrote that the package is CommonJS.
 */
export async function importFile(path: string): Promise<{ default?: unknown }> {
  const hooks = registerHooks({
    resolve(name, context, next) {
      if (name === 'kafka-chaos') return { url: program, shortCircuit: true };
      const found = next(name, context);
      return found.format === 'commonjs-typescript' ? { ...found, format: 'module-typescript' } : found;
    },
  });
  try {
    return await import(pathToFileURL(path).href);
  } finally {
    hooks.deregister();
  }
}

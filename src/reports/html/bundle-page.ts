import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import type { PageBundle } from './report-html.ts';

let bundle: PageBundle | undefined;

/** Bundles once in each process. */
export function bundlePage(): PageBundle {
  if (bundle !== undefined) return bundle;
  const license = readFileSync(createRequire(import.meta.url).resolve('uplot/LICENSE'), 'utf8');
  const { outputFiles } = buildSync({
    entryPoints: [fileURLToPath(new URL('./page/main.ts', import.meta.url))],
    bundle: true,
    minify: true,
    format: 'esm',
    legalComments: 'none',
    banner: { js: `/* uPlot:\n${license}*/` },
    write: false,
    outdir: 'page',
  });
  const textOf = (extension: string) => outputFiles.find(({ path }) => path.endsWith(extension))!.text;
  bundle = { script: textOf('.js'), style: textOf('.css') };
  return bundle;
}

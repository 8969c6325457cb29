/** The frame of every HTML file. Its policy forbids network requests, and all scripts but its own. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { type Shape, shape } from '../../base/document/blocks.ts';
import { toMarkup } from '../../base/document/html.ts';
import { escapeXml } from '../../base/text/markup.ts';

/** @param body markup */
export function htmlFile(title: string, style: string, body: string, script?: string): string {
  const hash = script && createHash('sha256').update(script).digest('base64');
  const policy = `default-src 'none'; style-src 'unsafe-inline'${hash ? `; script-src 'sha256-${hash}'` : ''}`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escapeXml(title)}</title>
<style>${style}</style>
</head>
<body>
${body}${script ? `\n<script type="module">${script}</script>` : ''}
</body>
</html>
`;
}

/** @param path from src/ */
export function readStyle(path: string): string {
  return readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
}

/** @param stylePath from src/ */
export function renderStaticPage(
  title: string,
  stylePath: string,
  elements: readonly (Shape | false)[],
  script?: string,
): string {
  const style = ['reports/style/colours.css', 'reports/style/common.css', stylePath].map(readStyle).join('');
  return htmlFile(title, style, toMarkup(shape('main', {}, ...elements)), script);
}

/** The frame of every HTML file. Its policy forbids network requests, and all scripts but its own. */
import { createHash } from 'node:crypto';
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

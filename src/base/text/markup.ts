/** Text of brokers, experiments and people, made safe for HTML, XML and Markdown. */
import { escapeUTF8 } from 'entities/escape';
import { removeControls } from './controls.ts';

/**
 * For HTML and XML, attributes included. Characters that XML cannot hold become the replacement character.
 */
export function escapeXml(text: string): string {
  return escapeUTF8(text).replaceAll(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '\ufffd');
}

/**
 * For a page. Long names may break after a dot, a comma or an underscore, so that they never push a column
 * off the page.
 */
export function formatHtml(text: string): string {
  return escapeXml(keepUnitsTogether(text)).replaceAll(/(?<=[a-z][.,_])(?=[a-z])/gi, '<wbr>');
}

/** For a line or a table cell of Markdown: one line without markup. */
export function escapeMarkdown(text: string): string {
  return removeControls(text)
    .replace(/[\\`*_{}[\]<>|#]/g, (character) => `\\${character}`)
    .replace(/\s+/g, ' ');
}

/** Puts no-break spaces into "102 s" and "≥ 9.8", so that a page does not break the line there. */
export function keepUnitsTogether(text: string): string {
  return text
    .replaceAll(/(?<=\d) (?=(?:ms|s|min|h|MB|GiB|%)(?!\w))/g, '\u00a0')
    .replaceAll(/(?<=[≥≤=]) (?=\d)/g, '\u00a0');
}

/** The colours of all pages and charts, for light and dark themes. */
import { readFileSync } from 'node:fs';

/** A style sheet with a variable for each colour. */
export function colours(): string {
  return readFileSync(new URL('./colours.css', import.meta.url), 'utf8');
}

/**
 * Replaces each `var(--name)` in the rules by its colours for light and dark themes. For SVG files, because many image viewers support
 * neither var() nor light-dark().
 */
export function inlineColours(rules: string): string {
  const [light, dark] = [2, 3].map((group) => {
    const definitions = colours().matchAll(/--([\w-]+): light-dark\((.+), (#.+|rgb.+)\);/g);
    const colourOf = new Map([...definitions].map((found) => [found[1]!, found[group]!]));
    return rules.replaceAll(/var\(--([\w-]+)\)/g, (_, name: string) => colourOf.get(name)!);
  });
  return `${light}\n@media (prefers-color-scheme: dark) {\n${dark}\n}`;
}

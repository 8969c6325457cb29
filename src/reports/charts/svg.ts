import { type Shape, shape } from '../../base/document/blocks.ts';
import { toMarkup } from '../../base/document/html.ts';
import { readStyle } from '../html/html-file.ts';

/** A line across a chart, and its value to the left of it. */
export function gridLine(left: number, right: number, y: number, value: string): Shape[] {
  return [
    shape('line', { class: 'grid', x1: left, x2: right, y1: y, y2: y }),
    shape('text', { x: left - 8, y: y + 4, 'text-anchor': 'end' }, value),
  ];
}

/**
 * The drawing as an SVG file with its own style, light and dark, so that any page can embed it as a picture.
 * @param drawing its first child is its title
 * @param style rules with the colours of colours.css
 */
export function svgFile(drawing: Shape, [width, height]: [number, number], style: string): string {
  const [title, ...content] = drawing.children;
  const background = shape('rect', { class: 'paper', width, height });
  const attributes = { ...drawing.attributes, width, height };
  const rules = inlineColours(`.paper { fill: var(--paper) }\n${style}`);
  const children = [title!, shape('style', {}, rules), background, ...content];
  return `${toMarkup({ ...drawing, attributes, children })}\n`;
}

/**
 * Replaces each `var(--name)` by its colours for light and dark themes, because many image viewers support
 * neither var() nor light-dark().
 */
function inlineColours(rules: string): string {
  const colours = readStyle('reports/style/colours.css');
  const [light, dark] = [2, 3].map((group) => {
    const definitions = colours.matchAll(/--([\w-]+): light-dark\((.+), (#.+|rgb.+)\);/g);
    const colourOf = new Map([...definitions].map((found) => [found[1]!, found[group]!]));
    return rules.replaceAll(/var\(--([\w-]+)\)/g, (_, name: string) => colourOf.get(name)!);
  });
  return `${light}\n@media (prefers-color-scheme: dark) {\n${dark}\n}`;
}

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Shape, shape } from '../../../src/base/document/blocks.ts';
import { toMarkup } from '../../../src/base/document/html.ts';
import { type Scatter, type ScatterPoint, scatter } from '../../../src/reports/charts/scatter.ts';
import { svgFile } from '../../../src/reports/charts/svg.ts';
import { parsedXml } from './xml.ts';

const hostile = '</text><script>alert("1")</script>&amp;\u0000';

const point = (x: number, y: number, kind: ScatterPoint['kind'], label: string[]): ScatterPoint => ({
  x: { value: x, from: x - 500, to: x + 500 },
  y: { value: y, from: y, to: y + 0.5 },
  kind,
  label,
  description: label.join(', '),
});

const size: [number, number] = [720, 420];
const drawing = (points: ScatterPoint[], parts: Partial<Scatter> = {}) =>
  scatter({
    title: 'a title',
    pointsTitle: 'session.timeout.ms',
    points,
    width: size[0],
    height: size[1],
    x: { title: 'outage, s', format: (ms) => String(ms / 1_000) },
    y: { title: 'false failovers a round', format: String },
    ...parts,
  });

const all = [
  point(5_500, 2, 'front', ['6000']),
  point(10_500, 0.5, 'front', ['12000', 'recommended']),
  point(16_000, 0, 'front', ['18000', 'default']),
  point(14_000, 3, 'dominated', ['13000']),
];

const everything = (shape: Shape): Shape[] => [
  shape,
  ...shape.children.flatMap((child) => (typeof child === 'string' ? [] : everything(child))),
];
const find = (shapes: Shape, kind: string) =>
  everything(shapes).filter(({ attributes }) => attributes.class === kind);
const texts = (shapes: Shape) =>
  everything(shapes).flatMap(({ children }) => children.filter((child) => typeof child === 'string'));

describe('scatter', () => {
  it('has axes from 0 to a round number above all intervals', () => {
    const [left, below] = find(drawing(all), 'axis');
    expect(texts(below!)).toEqual(['0', '2', '4', '6', '8', '10', '12', '14', '16', '18', '20', 'outage, s']);
    expect(texts(left!)).toEqual([
      ...['0', '0.5', '1', '1.5', '2', '2.5', '3', '3.5', 'false failovers a round'],
    ]);
  });

  it('has only the title of the x axis below that axis', () => {
    const titles = find(drawing(all), 'title');
    expect(titles.filter(({ attributes }) => Number(attributes.y) > 370).flatMap(texts)).toEqual([
      'outage, s',
    ]);
    expect(titles.flatMap(texts)).toContain('Points: session.timeout.ms');
  });

  it('draws the front as steps from the upper to the right edge', () => {
    // 650 units for 20 s from 46 on, 308 for 3.5 failovers from 370 up.
    const [steps] = find(drawing(all), 'steps');
    expect(steps!.attributes.d).toBe('M224.75 62V194H387.25V326H566V370H696');
  });

  it('has labels, and descriptions for the cursor', () => {
    const shapes = drawing(all);
    expect(find(shapes, 'label').map(texts)).toEqual([
      ['6000'],
      ['12000', 'recommended'],
      ['18000', 'default'],
      ['13000'],
    ]);
    expect(find(shapes, 'point dominated').flatMap(texts)).toEqual(['13000']);
  });

  it('omits labels without room, except labels with several lines', () => {
    const crowd = Array.from({ length: 12 }, () => point(9_000, 1, 'front', ['9000']));
    const names = find(drawing([...crowd, point(9_000, 1, 'chosen', ['8000', 'recommended'])]), 'label');
    expect(names.map(texts)).toContainEqual(['8000', 'recommended']);
    expect(names.length).toBeLessThan(8);
  });

  it('works without points, and if all points are 0', () => {
    const zero = { value: 0, from: 0, to: 0 };
    const nothing = { x: zero, y: zero, kind: 'front', label: ['0'], description: '0' } as const;
    for (const points of [[], [{ ...nothing, label: ['0'] }]]) {
      expect(toMarkup(drawing(points))).not.toMatch(/NaN|Infinity|undefined/);
    }
  });
});

describe('svgFile', () => {
  it('is valid XML that keeps text as text', () => {
    const text = svgFile(drawing([point(9_000, 1, 'chosen', [hostile])], { title: hostile }), size, '');
    const { elements, texts } = parsedXml(text.trim());
    expect(elements[0]).toBe('svg');
    expect(elements).not.toContain('script');
    const escaped = '&lt;/text&gt;&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;&amp;amp;\ufffd';
    expect(texts.filter((each) => each === escaped)).toHaveLength(3);
  });

  it('is valid XML for any text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        const { elements } = parsedXml(toMarkup(shape('text', { title: text }, text), 'svg'));
        expect(elements).toEqual(['text']);
      }),
    );
  });

  it('has literal colours, light and dark, and loads nothing', () => {
    const text = svgFile(drawing(all), size, '.grid { stroke: var(--grid); }');
    expect(text).toContain('@media (prefers-color-scheme: dark)');
    expect(text).not.toMatch(/var\(|light-dark|url\(|@import|href/);
    const [light, dark] = text.split('@media');
    expect(light).toContain('.paper { fill: #fcfcfa }');
    expect(dark).toContain('.paper { fill: #15171a }');
  });
});

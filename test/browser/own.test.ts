/** The user's own application, service and verdict in report.html. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { Result } from '../../src/judge/formats/suite-json.ts';
import { reportHtml } from '../../src/reports/html/report-html.ts';
import { literalResults } from '../judge/literal-results.ts';
import { played, resultOf, type Scene } from '../reports/html/night.ts';
import { healthScene, serviceScene } from '../reports/html/own-scenes.ts';
import { watchResult } from '../reports/html/watch-result.ts';
import { readReference } from '../reports/team-nights.ts';
import { expectReadable, pages, phone, plain } from './browser.ts';

const command = "run kill-leader --service-command 'TOKEN=*** node app.js' --seed 7";

const open = pages(async () => {
  const play = async (scene: Scene) => {
    const { run, timeline } = await played(scene);
    return resultOf(0, scene, { run, timeline, outcome: run.outcome, command });
  };
  const [app, service] = [await play(healthScene), await play(serviceScene)];
  const render = (...results: Result[]) => reportHtml(literalResults(results));
  const { service: overTime, ...oldTimeline } = service.timeline!;
  const early = { ...overTime!, duplicated: [{ fromMs: 1_000, toMs: 3_000, count: 20 }] };
  const lateIsr = { ...app.run!, recovery: { ...app.run!.recovery, fullIsrMs: 26_000 } };
  return {
    app: render(app),
    loss: reportHtml(readReference('track-record/franz-go-57/1')),
    service: render(service),
    'old-service': render({ ...service, timeline: oldTimeline }),
    'early-duplicates': render({ ...service, timeline: { ...service.timeline!, service: early } }),
    'two-modes': render(service, { ...service, index: 1, mode: 'zk' }),
    'no-go': render(watchResult(app, 'no-go')),
    fenced: render({
      ...app,
      timeline: {
        ...app.timeline!,
        signs: [{ atMs: 14_000, what: 'fenced', node: 'node-2', line: 'Fencing broker 3', times: 1 }],
      },
    }),
    'late-isr': render({ ...app, run: lateIsr }),
  };
}, '#page > *');

const textOf = async (page: Page, selector: string) =>
  plain(await page.locator(selector).first().textContent());

/** What the chart of the user's own things says at a time since the fault. */
async function readOwnChart(page: Page, seconds: number) {
  const charts = page.locator('.charts:has(.chart-own)');
  const [from, to] = [
    Number(await charts.getAttribute('data-from')),
    Number(await charts.getAttribute('data-to')),
  ];
  const over = page.locator('.chart-own .u-over');
  const { width } = (await over.boundingBox())!;
  await over.hover({ position: { x: (width * (seconds - from)) / (to - from), y: 10 } });
  return (await textOf(page, '.chart-own .reading'))!.replace(/^.*? · /, '');
}

describe.each([
  ['desktop', { width: 1280, height: 800 }],
  ['phone', phone],
])('without scrolling on a %s', (_, viewport) => {
  it.each([
    ['service', '.answers b', 'lost 40 of 300 inputs, 6 duplicated'],
    ['two-modes', '.answers b', 'lost 40 of 300 inputs, 6 duplicated'],
    ['app', '.answers b', 'unavailable for 16.2 s in total'],
    ['no-go', '.reasons', '✗No-gotopic payments lost 15 records'],
  ])('%s shows its answer', (name, selector, answer) =>
    open(name, { viewport }, async (page) => {
      expect(await textOf(page, selector)).toBe(answer);
      const { y, height } = (await page.locator(selector).first().boundingBox())!;
      expect(y + height).toBeLessThan(viewport.height);
    }),
  );
});

describe('the timeline', () => {
  it('starts with the service, and marks lost and duplicated inputs when they were sent', () =>
    open('service', {}, async (page) => {
      expect(await textOf(page, '.charts:has(.chart-own) h3')).toBe('Service output');
      expect(await readOwnChart(page, -1.8)).toBe('service: producing output · 5 duplicated');
      expect(await readOwnChart(page, 2)).toBe(
        'service: no output for the records of at least one input partition · 40 lost',
      );
      expect(await readOwnChart(page, 8)).toBe('service: producing output');
    }));

  it('marks the lost inputs of older results, too', () =>
    open('old-service', {}, async (page) => expect(await readOwnChart(page, 2)).toBe('40 lost')));

  it('starts early enough for inputs that were sent during the warm-up', () =>
    open('early-duplicates', {}, async (page) =>
      expect(await readOwnChart(page, -10)).toContain('20 duplicated'),
    ));

  it('has every outage of the application', () =>
    open('app', {}, async (page) => {
      expect(await readOwnChart(page, 10)).toBe('service: unavailable');
      expect(await readOwnChart(page, 16)).toBe('service: available');
      expect(await readOwnChart(page, 19)).toBe('service: unavailable');
    }));
});

it('divides the outage of the application between Kafka and the client', () =>
  open('app', {}, async (page) => {
    expect(await textOf(page, '.breakdown h3')).toBe('Why the longest outage of your service lasted 14.1 s');
    const spentIn = await page.locator('.breakdown tbody td:nth-child(2)').allTextContents();
    expect([spentIn[0], spentIn.at(-1)]).toEqual(['Kafka', 'client']);
  }));

it('says next to the outage of an application that it has no limit', () =>
  open('app', {}, async (page) => {
    expect(await textOf(page, '.answers')).toContain('No limit is set');
  }));

it('has the verdict in the title and in the overview', () =>
  open('no-go', {}, async (page) => {
    expect(await page.title()).toMatch(/^No-go: /);
    await page.getByRole('link', { name: 'all runs' }).click();
    await page.waitForSelector('.overview');
    expect(await page.locator('.tally li').allTextContents()).toEqual(['1✗No-go']);
    expect(await textOf(page, '.overview tbody')).toMatch(
      /✗No-go.*Service health: unavailable for 16\.2 s in total/,
    );
    expect(await textOf(page, 'main')).not.toContain('failed');
  }));

it('shows the stored command, and no evidence until the reader asks', () =>
  open('app', {}, async (page) => {
    expect(await textOf(page, '.command code')).toBe(`npm run chaos -- ${command}`);
    const isVisible = (text: string) => page.getByText(text).first().isVisible();
    expect(await isVisible('Replace *** with the secret')).toBe(true);
    expect([await isVisible('exitCode'), await isVisible('no-lost-writes')]).toEqual([false, false]);
    await page.getByText('Faults and actions').click();
    await page.getByText('exitCode').first().waitFor();
  }));

it('does not call the cluster healthy before its ISR is full', () =>
  open('late-isr', {}, async (page) => {
    expect(await textOf(page, 'main')).toContain('The cluster was healthy again at 26.000 s.');
  }));

it.each(['service', 'app'])('is readable on every device: %s', (name) =>
  open(name, {}, (page) => expectReadable(page, name)),
);

it('the timeline does not present the node that logged a fencing as the fenced one', () =>
  open('fenced', {}, async (page) => {
    await page.evaluate(`window.drawn = [];
      CanvasRenderingContext2D.prototype.fillText = (text) => drawn.push(text);
      document.dispatchEvent(new Event('themechange'))`);
    await expect.poll(() => page.evaluate('drawn')).toContain('fenced (log of node-2)');
  }));

it('says the loss, its cause and the remedy once', () =>
  open(
    'loss',
    {},
    async (page) => {
      const text = (await textOf(page, 'article'))!;
      for (const thing of ['lost 1 of 251', 'committed offset 81', 'Commit only after', 'First lost'])
        expect(text.split(thing), thing).toHaveLength(2);
    },
    '#/run/0.1',
  ));

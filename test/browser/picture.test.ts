/** The picture of what happened to a service, in report.html. */
import { expect, it } from 'vitest';
import { reportHtml } from '../../src/reports/html/report-html.ts';
import { bugs, playBug } from '../features/service/bug-histories.ts';
import { literalResults } from '../judge/literal-results.ts';
import { played, resultOf } from '../reports/html/night.ts';
import { serviceScene } from '../reports/html/own-scenes.ts';
import { expectReadable, pages, plain } from './browser.ts';

const markup = '<img src=x>';

const open = pages(async () => {
  const scene = { ...serviceScene, entries: playBug(bugs['early-commit']) };
  const { run, timeline } = await played(scene);
  const { picture, ...earlier } = timeline.service!;
  const render = (service: typeof timeline.service & object): string =>
    reportHtml(
      literalResults([resultOf(0, scene, { run, timeline: { ...timeline, service }, outcome: run.outcome })]),
    );
  return {
    loss: render({ ...earlier, picture: { ...picture!, record: { ...picture!.record!, id: markup } } }),
    earlier: render(earlier),
  };
}, '#page > *');

it('shows that the commit was ahead of the output while the instance was dead', () =>
  open('loss', {}, async (page) => {
    const closeUp = page.locator('.chart-offsets').last();
    await closeUp.locator('.u-over').hover();
    expect(plain(await closeUp.locator('.reading').textContent())).toContain('processed 50 · committed 55');
    await page.evaluate(`window.drawn = [];
      CanvasRenderingContext2D.prototype.fillText = (text) => drawn.push(text);
      document.dispatchEvent(new Event('themechange'))`);
    await expect
      .poll(() => page.evaluate('drawn'))
      .toEqual(expect.arrayContaining(['instance 1 killed', 'rebalance', '5 lost']));
  }));

it('follows the first lost record, and is readable on every device', () =>
  open('loss', {}, async (page) => {
    expect(await page.locator('.steps h3').textContent()).toBe(`The first lost input, id ${markup}`);
    expect(plain(await page.locator('.steps tbody').textContent())).toContain('0.00 sInstance 1 was killed.');
    await expectReadable(page, 'picture');
  }));

it('opens the timeline of an earlier version without a picture', () =>
  open('earlier', {}, async (page) => {
    expect([await page.locator('.picture').count(), await page.locator('.chart-own').count()]).toEqual([
      0, 1,
    ]);
  }));

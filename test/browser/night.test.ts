/** report.html of a team's night. */
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { advanceBaseline } from '../../src/judge/analysis/gate/baseline.ts';
import { emptyBaseline } from '../../src/judge/analysis/gate/read-baseline.ts';
import { reportHtml } from '../../src/reports/html/report-html.ts';
import { formatImpact } from '../../src/reports/impact/table.ts';
import {
  changeRuns,
  greenNight,
  interruptAfter,
  overload,
  readReference,
  redNight,
} from '../reports/team-nights.ts';
import { desktop, expectReadable, pages, phone, plain } from './browser.ts';

const open = pages(async () => {
  const nights = [greenNight, greenNight, redNight].map((night) => structuredClone(night));
  const night = readReference('night');
  const regions = readReference('regions/defaults');
  const { objectives } = redNight.results[0]!.run!;
  return {
    red: reportHtml(redNight, { previous: emptyBaseline }),
    green: reportHtml(greenNight, { previous: nights.reduce(advanceBaseline, emptyBaseline) }),
    inconclusive: reportHtml(interruptAfter(11, overload('disk-is-slow', greenNight))),
    regions: reportHtml(regions),
    ...Object.fromEntries(['core', 'clients'].map((name) => [name, reportHtml(readReference(name))])),
    shop: reportHtml(readReference('teams/shop/red')),
    'expected-loss': reportHtml({ ...night, results: night.results.filter(({ run }) => run?.safety.lost) }),
    'judged-regions': reportHtml(changeRuns(regions, (run) => ({ ...run, objectives }))),
  };
}, '#page > *');

const textOf = async (page: Page, selector: string): Promise<string | undefined> =>
  plain((await page.locator(selector).allTextContents()).join('|'));

it.each([
  ['red', /^✗.*lost 113 of 782/, 'Commit only after Kafka has acknowledged the output'],
  ['green', /^✓13 of 13/, /Nothing (got|was proved) worse/],
  ['inconclusive', /^\?3 of 13 experiments could not be judged/, 'less busy machine'],
])('the first screen of a night that is %s has its answer', (name, headline, detail) =>
  open(name, {}, async (page) => {
    expect(await textOf(page, '.night > h2')).toMatch(headline);
    const { y, height } = (await page.getByText(detail).first().boundingBox())!;
    expect(y + height).toBeLessThan(desktop.height);
    expect(await page.getByRole('link', { name: 'broker-hangs' }).count()).toBe(1);
    expect(await textOf(page, '#page')).not.toMatch(/worse than before|probe/i);
  }),
);

it('draws each outage against its limit, and the page of a run begins with them', () =>
  open('red', {}, async (page) => {
    const row = page.locator('tr', { hasText: 'broker-hangs' });
    const readEnds = (selector: string): Promise<number[]> =>
      row.locator(selector).evaluateAll((all) => all.map((each) => each.getBoundingClientRect().right));
    const limits = await readEnds('.limit');
    expect((await readEnds('.least')).map((end, i) => end > limits[i]!)).toEqual([false, true, true]);
    await row.getByRole('link').click();
    await page.locator('article').waitFor();
    expect(await textOf(page, 'header .outages dd b')).toBe('10.1 s|30.9 s|69.3 s');
    expect(await textOf(page, 'header .cause')).toContain('timeout.ms');
    expect(await textOf(page, '.stairs')).toContain('probe back to normal');
  }));

it('shows the limits on a phone, which has no room for the bars', () =>
  open('shop', { viewport: phone }, async (page) => {
    const row = page.locator('tr', { hasText: 'broker-hangs' });
    expect(plain(await row.innerText())).toMatch(/61\.9 s\s+limit 30\.0 s/);
  }));

it('finds the same runs for both names of ZooKeeper mode', () =>
  open('core', {}, async (page) => {
    for (const word of ['ZooKeeper', 'zk']) {
      await page.fill('#search', word);
      expect(await textOf(page, '.hits'), word).toBe('5 of 10 runs shown');
    }
  }));

it('shows the earlier nights, also a red one', () =>
  open('green', {}, async (page) => {
    const nights = page.locator('tr', { hasText: 'broker-hangs' }).locator('.nights').last();
    expect(await nights.getAttribute('title')).toBe('earlier runs: 10.7 s, 10.7 s, 69.3 s');
    await page.getByText(/Nothing (got|was proved) worse/).click();
    expect(await page.getByText('Better: broker-hangs').first().isVisible()).toBe(true);
    await expectReadable(page, 'green-night');
  }));

it.each(['regions', 'judged-regions'])('%s shows the standby cluster, and not the dead one', (name) =>
  open(name, {}, async (page) => {
    const row = await textOf(page, 'tr:has(a:text-is("region-lost"))');
    expect(row).toMatch(/[1-9][\d,]* acknowledged records never copied/);
    expect(row).not.toMatch(/probe|≥/);
    expect(await textOf(page, '.loss')).toBe('1,159');
  }),
);

it.each(['core', 'red', 'green', 'shop'])('the table of %s begins on the first screen of a phone', (name) =>
  open(name, { viewport: phone }, async (page) => {
    const { y, height } = (await page.locator('.figures tbody tr').first().boundingBox())!;
    expect(y + height).toBeLessThan(phone.height);
  }),
);

it.each(['shop', 'expected-loss'])('a phone hides no figure of %s, and no loss', (name) =>
  open(name, { viewport: phone }, async (page) => {
    expect(await page.locator('.loss').count()).toBeGreaterThan(0);
    const hidden = await page.evaluate(`[...document.querySelectorAll('.figures :is(td, .loss, .errors)')]
      .filter((each) => !each.checkVisibility() || each.getBoundingClientRect().right > innerWidth)
      .map((each) => each.textContent)`);
    expect(hidden).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(phone.width);
  }),
);

it('has the figures of the terminal', () =>
  open('core', {}, async (page) => {
    const terminal = formatImpact(readReference('core').results).replaceAll(/ +/g, ' ');
    const rows = await page.locator('.overview tbody tr:has(.entry)').all();
    expect(rows).toHaveLength(10);
    for (const row of rows)
      expect(terminal).toContain(plain((await row.locator('td').allTextContents()).slice(1, -1).join(' ')));
  }));

it('compares the client libraries first', () =>
  open('clients', {}, async (page) => {
    const row = page.locator('tr', { hasText: 'frozen-leader' }).first();
    expect(plain(await row.textContent())).toMatch(/8\.5 s72\.8 s/);
    expect((await row.boundingBox())!.y).toBeLessThan(desktop.height);
    await expectReadable(page, 'clients');
  }));

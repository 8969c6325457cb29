/** report.html of a suite in Chromium. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { reportHtml } from '../../src/reports/html/report-html.ts';
import { hostileError, hostileName, night, repeatedNight } from '../reports/html/night.ts';
import { desktop, expectReadable, pages, phone, plain } from './browser.ts';

const description = 'The leader of a partition is killed, and another takes over.';

const open = pages(async () => {
  const results = await night();
  const previous = structuredClone(results);
  previous.startedAt = '1969-12-31T00:00:00.000Z';
  previous.results[0]!.outcome = 'failed';
  const log = `[1970-01-01T00:00:12,100] WARN ${hostileError}`;
  const readNodeLogs = () => [{ node: 'broker-1', lines: [log] }];
  const experiments = new Map([
    ['kill-leader', { subject: 'brokers', shows: description }],
    ['pause-leader', { subject: 'brokers', shows: description }],
    ['unclean-on', { subject: 'replication', shows: hostileName }],
  ]);
  return {
    night: reportHtml(results, { previous, readNodeLogs, experiments }),
    single: reportHtml({
      ...results,
      results: results.results
        .filter(({ experiment }) => experiment === 'kill-leader')
        .map((result) => ({ ...result, run: { ...result.run!, alerts: null } })),
    }),
    repeated: reportHtml(await repeatedNight()),
  };
}, '#page > *');

/** Opens the page that `hash` addresses. */
const openPage = (
  hash: string,
  device: Parameters<typeof open>[1],
  use: (page: Page) => Promise<void>,
  report: 'night' | 'single' | 'repeated' = 'night',
) => open(report, device, use, hash);

const experiments = async (page: Page) => [
  ...new Set(await page.locator('.overview tbody th a').allTextContents()),
];

describe('the overview', () => {
  it('shows all runs, worst first, and how many passed', () =>
    openPage('', {}, async (page) => {
      expect(await experiments(page)).toEqual([
        ...['pause-leader', 'unclean-on', 'kill-leader', hostileName, 'stop-leader'],
      ]);
      expect(await page.locator('.tally li').allTextContents()).toEqual([
        '2✗failed',
        '0?inconclusive',
        '1–not run',
        '5✓passed',
        '1retried',
        '0worse than before',
      ]);
      expect(await page.locator('.entry').count()).toBe(8);
      expect(await page.getByRole('link', { name: 'retried' }).count()).toBe(1);
      expect(await page.getByText('previously failed').count()).toBe(1);
      expect(await page.locator('h1').textContent()).toBe(`suite nightly ${hostileName}`);
    }));

  it('sorts by a column, and back to the worst first', () =>
    openPage('', {}, async (page) => {
      const worstFirst = await experiments(page);
      await page.getByRole('button', { name: 'experiment' }).click();
      expect(await experiments(page)).toEqual(worstFirst.toSorted((a, b) => a.localeCompare(b)));
      await page.getByRole('button', { name: 'writes' }).click();
      const outages = (await page.locator('.overview .judged b').allTextContents()).map(plain);
      expect(outages.slice(0, 6)).toEqual(['14.2 s', '9.4 s', '6.3 s', '3.2 s', '1.4 s', '821 ms']);
      expect(await page.locator('[aria-pressed="true"]').textContent()).toBe('writes');
      await page.getByRole('button', { name: 'writes' }).click();
      expect(await experiments(page)).toEqual(worstFirst);
    }));

  it('has its filters and its order in the address', () =>
    openPage('#/?hide=passed&text=leader&sort=experiment', {}, async (page) => {
      expect(await experiments(page)).toEqual(['pause-leader']);
      await page.check('input[name="passed"]');
      expect(await experiments(page)).toEqual(['kill-leader', 'pause-leader', 'stop-leader']);
      expect(new URL(page.url()).hash).toBe('#/?text=leader&sort=experiment');
      await page.getByRole('link', { name: 'kafka-chaos' }).click();
      await page.locator('.entry').nth(5).waitFor();
    }));

  it('filters by words, outcome, mode and changes', () =>
    openPage('', {}, async (page) => {
      await page.fill('#search', 'kill broker-1 LEADER');
      // Every run has a killed broker; the names of the other experiments do not contain “leader”.
      expect((await experiments(page)).toSorted()).toEqual(['kill-leader', 'pause-leader', 'stop-leader']);
      await page.uncheck('input[name="passed"]');
      expect(await experiments(page)).toEqual(['pause-leader']);
      expect(await page.locator('.hits').textContent()).toBe('2 of 9 runs shown');
      await page.check('input[name="passed"]');
      await page.uncheck('input[name="zk"]');
      expect(await page.locator('.overview').textContent()).not.toContain('ZooKeeper');
      await page.check('input[name="zk"]');
      await page.fill('#search', 'replication');
      expect(await experiments(page)).toEqual(['unclean-on']);
      await page.fill('#search', '');
      await page.check('input[name="changed"]');
      expect(await experiments(page)).toEqual(['kill-leader']);
      await page.fill('#search', 'nothing is like this');
      expect(await page.locator('#overview').textContent()).toBe('No run matches the filter.');
    }));

  it('searches the descriptions, and stays on the page after Enter', () =>
    openPage('', {}, async (page) => {
      await page.evaluate('window.isSamePage = true');
      await page.fill('#search', 'takes over');
      await page.keyboard.press('Enter');
      expect((await experiments(page)).toSorted()).toEqual(['kill-leader', 'pause-leader']);
      expect(await page.evaluate('window.isSamePage')).toBe(true);
    }));

  it('opens for the address of an experiment that it does not have', () =>
    openPage('#/experiment/%', {}, async (page) => {
      expect(await experiments(page)).toContain('kill-leader');
    }));

  it('works with the keyboard, and keeps its filter', () =>
    openPage('', {}, async (page) => {
      await page.fill('#search', 'unclean');
      await page.locator('.entry').first().focus();
      await page.keyboard.press('Enter');
      await page.waitForSelector('h1:has-text("unclean-on")');
      await page.goBack();
      await page.waitForSelector('.overview');
      expect(await page.inputValue('#search')).toBe('unclean');
      expect(await experiments(page)).toEqual(['unclean-on']);
    }));
});

describe('repeats', () => {
  it('share one row with their median, their interval, and a link to each run', () =>
    openPage(
      '',
      {},
      async (page) => {
        await page.uncheck('input[name="passed"]');
        expect(await page.locator('.hits').textContent()).toBe('1 of 6 runs shown');
        const row = page.locator('.overview tbody tr');
        expect(await row.locator('.outcomes').textContent()).toBe('✗failed 1✓passed 4');
        expect(plain(await row.textContent())).toMatch(/6\.6 s.*writes: 6\.3 to 14\.2 s, 5 runs/);
        const box = async (part: string) => (await row.locator(`.bar ${part}`).boundingBox())!;
        const [median, spread] = [await box('.least'), await box('.spread')];
        expect(spread.x).toBeGreaterThan(median.x);
        expect(spread.x).toBeLessThan(median.x + median.width);
        await row.getByRole('link', { name: 'run 2' }).click();
        await page.waitForSelector('.chart-events canvas');
      },
      'repeated',
    ));

  it('have a table of medians on the page of their experiment, and one chart', () =>
    openPage(
      '#/experiment/kill-leader',
      {},
      async (page) => {
        expect(await page.locator('section h2').first().textContent()).toBe('Summary of repeated runs');
        const together = page.locator('[aria-label="summary of repeated runs"]');
        expect(plain(await together.locator('tbody tr').nth(3).textContent())).toBe(
          'writes unavailable6.6 s (6.3 to 14.2 s, 5 runs)9.4 s',
        );
        expect(await page.locator('.columns h2 a').allTextContents()).toEqual([
          'KRaft 3.9.2',
          'ZooKeeper 3.9.2',
        ]);
      },
      'repeated',
    ));
});

describe('the page of a run', () => {
  it('has all sections, and shows text of brokers as text', () =>
    openPage('', {}, async (page) => {
      await page.locator('.entry:has(.is-passed)').first().click();
      await page.waitForSelector('.chart-events canvas');
      expect(await page.locator('h2').allTextContents()).toEqual([
        ...['Timeline', 'After the fault', 'Checks', 'Alerts', 'This run', 'Evidence'],
      ]);
      expect(await page.locator('.chart h3').allTextContents()).toEqual([
        ...[
          'Writes of test records',
          'Latency of test writes',
          'Errors of test writes',
          'In-sync replicas',
          'Consumer lag on the test topic',
          'Under-replicated partitions',
        ],
      ]);
      expect(await page.locator('.command code').textContent()).toBe(
        'npm run chaos -- run kill-leader --mode zk --kafka 3.9.2 --seed 7',
      );
      expect(await page.locator('.shows').textContent()).toBe(description);
      expect((await page.locator('[aria-label="checks"] tbody tr').allTextContents()).map(plain)).toEqual([
        'the outage is no longer than predicted≤ 20.0 s9.4 s✓passed',
        'no acknowledged record is lost= 00✓passed',
      ]);
      expect(await page.locator('.stairs tbody th').allTextContents()).toContain('full ISR');
      expect(await page.locator('main').textContent()).toContain(hostileError);
      await page.getByText('Node logs around the faults').click();
      await page.getByText('Effective configuration of each node').click();
      await page.getByText('broker-1: 1 line').click();
      expect(await page.locator('.log .warning').textContent()).toContain(hostileError);
      await page
        .locator('details', { hasText: /^broker-2$/ })
        .locator('summary')
        .click();
      await page.waitForSelector('text=some.setting.299.ms');
      await page.getByText(/^All events \(\d+\)$/).click();
      await page.waitForSelector('text=leader broker-2, leader epoch 2');
    }));

  it('zooms all charts by dragging, and resets the zoom by a double click', () =>
    openPage('#/run/0.1', {}, async (page) => {
      const charts = page.locator('.charts');
      const visible = async () =>
        [await charts.getAttribute('data-from'), await charts.getAttribute('data-to')].map(Number);
      expect(await visible()).toEqual([-6, 28.5]);
      const over = page.locator('.chart-latency .u-over');
      await over.scrollIntoViewIfNeeded();
      const box = (await over.boundingBox())!;
      await page.mouse.move(box.x + box.width * 0.2, box.y + 50);
      await page.mouse.down();
      await page.mouse.move(box.x + box.width * 0.4, box.y + 50, { steps: 5 });
      await page.mouse.up();
      const [from, to] = await visible();
      expect(from).toBeCloseTo(-6 + 0.2 * 34.5, 0);
      expect(to).toBeCloseTo(-6 + 0.4 * 34.5, 0);
      // All charts show their values at the cursor.
      await page.mouse.move(box.x + box.width * 0.5, box.y + 50);
      expect(await page.locator('.chart-events .reading').textContent()).toContain(
        'partition 0: unavailable · partition 1: unavailable (writes rejected)',
      );
      expect(await page.locator('.chart-isr .reading').textContent()).toContain(
        'partition 0: 3 in sync (brokers 1, 2, 3)',
      );
      await over.dblclick();
      expect(await visible()).toEqual([-6, 28.5]);
      expect(await page.locator('.reset').isHidden()).toBe(true);
    }));

  it.each(['#/run/0.1', '#/experiment/kill-leader'])('keeps its zoom in the address %s', (hash) =>
    openPage(hash, {}, async (page) => {
      const readEnds = () =>
        page.locator('.charts').evaluateAll((all) => all.map(({ dataset }) => dataset.to));
      const whole = await readEnds();
      await page.locator('.chart-events .canvas').last().focus();
      await page.keyboard.press('+');
      const zoomed = await readEnds();
      await page.reload();
      await page.locator('.reset:visible').waitFor();
      expect(await readEnds()).toEqual(zoomed);
      await page.locator('.reset:visible').click();
      expect([await readEnds(), new URL(page.url()).hash]).toEqual([whole, hash]);
    }),
  );

  it.each(['5_5.0000001', '-1e15_1e15'])('limits the zoom %s, which could block the page', (zoom) =>
    openPage(`#/run/0.1?zoom1=${zoom}`, {}, async (page) => {
      const width = await page
        .locator('.charts')
        .evaluate(({ dataset }) => Number(dataset.to) - Number(dataset.from));
      expect(width).toBeGreaterThan(0.049);
      expect(width).toBeLessThan(35);
    }),
  );

  it('moves the cursor and zooms with the keyboard', () =>
    openPage('#/run/0.1', {}, async (page) => {
      await page.locator('.chart-events .canvas').focus();
      await page.keyboard.press('ArrowRight');
      await expect
        .poll(() => page.getByRole('status').textContent())
        .toMatch(/^0\.\d+ s · partition 0: unavailable/);
      await page.keyboard.press('+');
      expect(Number(await page.locator('.charts').getAttribute('data-to'))).toBeCloseTo(-6 + 34.5 / 2, 0);
      await page.keyboard.press('0');
      expect(await page.locator('.reset').isHidden()).toBe(true);
    }));

  it('has the fault at 0 s in its tables, as in its charts', () =>
    openPage('#/run/0.1', {}, async (page) => {
      const cells = page.locator('[aria-label="faults and their evidence"] tbody tr > *');
      expect(plain(await cells.nth(3).textContent())).toBe('0.000 s');
    }));

  it('is printed in light colours, without transparent pixels, which become dark lines', () =>
    openPage('#/run/0.1', { colorScheme: 'dark' }, async (page) => {
      const corner = () =>
        page.evaluate(`[...document.querySelector('canvas').getContext('2d').getImageData(0, 0, 1, 1).data]`);
      await page.evaluate(`dispatchEvent(new Event('beforeprint'))`);
      expect(await corner()).toEqual([252, 252, 250, 255]);
    }));

  it('zooms by touch', () =>
    openPage('#/run/0.1', { viewport: phone }, async (page) => {
      const over = page.locator('.chart-events .u-over');
      const box = (await over.boundingBox())!;
      const at = (share: number) => ({
        pointerType: 'touch',
        isPrimary: true,
        bubbles: true,
        clientX: box.x + share * box.width,
        clientY: box.y + 40,
      });
      await over.dispatchEvent('pointerdown', at(0.2));
      await over.dispatchEvent('pointermove', at(0.3));
      await over.dispatchEvent('pointermove', at(0.6));
      await over.dispatchEvent('pointerup', at(0.6));
      expect(Number(await page.locator('.charts').getAttribute('data-from'))).toBeCloseTo(-6 + 0.2 * 34.5, 0);
      await page.locator('.reset').click();
      expect(await page.locator('.charts').getAttribute('data-from')).toBe('-6.000');
    }));

  it.each([
    ['4.2', '✗failedthe outage is no longer than predicted: measured 14.2 s, expected ≤ 11.0 s'],
    ['7.1', '–not runinterrupted (SIGINT)'],
  ])('has the reason at its top if the run %s did not pass', (run, reason) =>
    openPage(`#/run/${run}`, {}, async (page) => {
      const reasons = page.locator('.reasons');
      expect(plain(await reasons.textContent())).toBe(reason);
      expect((await reasons.boundingBox())!.y).toBeLessThan(200);
    }),
  );
});

describe('the page of an experiment', () => {
  it('opens a report of one experiment, with both timelines below each other', () =>
    openPage(
      '',
      {},
      async (page) => {
        expect((await page.locator('.variant h2').allTextContents()).map(plain)).toEqual([
          'ZooKeeper 3.9.2✓passedwrites unavailable 9.4 s0 test records lost',
          'KRaft 3.9.2✓passedwrites unavailable 6.3 s0 test records lost',
        ]);
        const [zk, kraft] = await Promise.all(
          (await page.locator('.variant .u-over').all()).map((chart) => chart.boundingBox()),
        );
        expect([kraft!.x, kraft!.width]).toEqual([zk!.x, zk!.width]);
        expect(kraft!.y).toBeLessThan(desktop.height);
        await page.getByRole('link', { name: 'all runs' }).click();
        await page.waitForSelector('.overview');
      },
      'single',
    ));

  it('has the modes side by side with the same time axis', () =>
    openPage('#/experiment/kill-leader', {}, async (page) => {
      expect(await page.locator('.columns h2 a').allTextContents()).toEqual([
        'ZooKeeper 3.9.2',
        'KRaft 3.9.2',
      ]);
      expect(await page.locator('.columns canvas').count()).toBe(10);
      expect(await page.locator('.shows').textContent()).toBe(description);
      const [zk, kraft] = await page.locator('.charts').all();
      expect(await zk!.getAttribute('data-to')).toBe(await kraft!.getAttribute('data-to'));
    }));

  it('works for a name that is markup', () =>
    openPage('', {}, async (page) => {
      await page.getByRole('link', { name: hostileName, exact: true }).click();
      await page.waitForSelector('.columns canvas');
      expect(await page.locator('h1').textContent()).toBe(hostileName);
    }));
});

describe('every page', () => {
  it.each([
    ['overview', ''],
    ['run', '#/run/4.2'],
    ['experiment', '#/experiment/kill-leader'],
  ])('is readable on every device: %s', (name, hash) =>
    openPage(hash, {}, (page) => expectReadable(page, name)),
  );

  it('is readable with repeats', () =>
    openPage('', {}, (page) => expectReadable(page, 'repeats'), 'repeated'));

  it('has a button that switches between light and dark', () =>
    openPage('#/run/0.1', { colorScheme: 'light' }, async (page) => {
      const paper = () => page.evaluate('getComputedStyle(document.body).backgroundColor');
      const light = await paper();
      await page.click('#theme');
      expect(await paper()).not.toBe(light);
      await page.click('#theme');
      expect(await paper()).toBe(light);
    }));
});

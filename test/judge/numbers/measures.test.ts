import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { escapeMarkdown } from '../../../src/base/text/markup.ts';
import { explainUnknownMeasure, listMeasures, listValues } from '../../../src/judge/numbers/measures.ts';
import { literalRun } from '../literal-results.ts';

const page = new URL('../../../docs/reference/metrics.md', import.meta.url);

/**
 * One row for all measures with the same last name and meaning, such as `longestMs` of writes, reads and new
 * clients.
 */
function describeMeasures(): string {
  const groups = Map.groupBy(
    listMeasures().map(({ path, description }) => {
      const [, part = '', name = path] = /^(.+)\.(\w+)$/.exec(path) ?? [];
      return {
        path,
        part,
        name,
        description: description.replace(
          /the (current|lagging|new) group (?=processed|never|would)/,
          'this group ',
        ),
      };
    }),
    ({ name, description }) => `${name} ${description}`,
  );
  const rows = [...groups.values()].map(([first, ...others]) => ({
    ...first!,
    also: others.map(({ part }) => `\`${part}\``).join(', '),
  }));
  const lines = rows.map((row, i) => {
    const isRepeated = row.also === rows[i - 1]?.also && row.also.split(', ').length > 2;
    const also = row.also && (isRepeated ? ' (likewise)' : ` (also in ${row.also})`);
    return `| \`${row.path}\`${also} | ${describeMeaning(row)} |`;
  });
  return ['| metric | meaning |', '|---|---|', ...lines].join('\n');
}

/** The page says once what `Ms` and `null` mean. */
function describeMeaning({ name, description }: { name: string; description: string }): string {
  const text = name.endsWith('Ms') ? description.replace(/, in ms(?=;|\.|$)/, '') : description;
  return escapeMarkdown(text.replace(/(?<!null.*); null if unknown$/, ''));
}

test('docs/reference/metrics.md lists all metrics (update it with npm run test:unit -- --update)', async () => {
  const [introduction] = readFileSync(page, 'utf8').split(/(?<=<!-- The rest is generated .*-->\n)/);
  await expect(`${introduction}\n${describeMeasures()}\n`).toMatchFileSnapshot(page.pathname);
});

test('lists the values of a run, also by error and by client library', () => {
  const { produce, latencyMs } = literalRun();
  const java = {
    produce,
    errors: { REQUEST_TIMED_OUT: 2 },
    latencyMs,
    longestSendMs: 9_300,
    recovery: { clientMs: null, firstAckMs: 9_200, steadyMs: null },
    safety: { lost: 0, dropped: 0, duplicates: null, reordered: 0 },
  };
  const values = new Map(
    listValues(literalRun({ clients: { java } })).map(({ measure, value }) => [measure, value]),
  );
  expect(Object.fromEntries(values)).toMatchObject({
    'produce.longestMs': 9_200,
    'errors.CONNECTION_CLOSED': 450,
    'clients.java.errors.REQUEST_TIMED_OUT': 2,
    'clients.java.longestSendMs': 9_300,
    'clients.java.safety.lost': 0,
    'safety.kept': 4_812,
  });
  expect(values.has('clients.java.safety.duplicates')).toBe(false);
  expect(values.has('seed' as never)).toBe(false);
});

test('suggests similar measures for an unknown one', () => {
  expect(explainUnknownMeasure('errors.NOT_ENOUGH_REPLICAS')).toBeUndefined();
  expect(explainUnknownMeasure('clients.java.produce.longestMs')).toBeUndefined();
  expect(explainUnknownMeasure('produce.longest')).toContain('did you mean produce.longestMs');
  expect(explainUnknownMeasure('speed')).toBe(
    'there is no metric "speed"; docs/reference/metrics.md lists all metrics',
  );
});

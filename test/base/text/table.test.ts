import { expect, test } from 'vitest';
import { htmlTable, markdownTable, type Table, terminalTable } from '../../../src/base/text/table.ts';

const table: Table = { heads: ['', 'says'], rows: [['kafkajs', 'a <b> | c, which is long']] };

test('a terminal wraps the longest texts', () => {
  expect(terminalTable(table, 24)).toBe(
    ['         says', 'kafkajs  a <b> | c,', '         which is long'].join('\n'),
  );
});

test('Markdown and HTML escape the cells', () => {
  expect(markdownTable(table)).toBe(
    '|  | says |\n| --- | --- |\n| kafkajs | a \\<b\\> \\| c, which is long |',
  );
  expect(htmlTable(table)).toContain('<tr><td>kafkajs</td><td>a &lt;b&gt; | c, which is long</td></tr>');
});

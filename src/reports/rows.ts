/** Labelled lines of plain text. */
import { wrapText } from '../base/text/words.ts';

export type Row = readonly [label: string, text: string];

/** A row for each text, and none without a text. Only the first has the label. */
export function labelRows(label: string, texts: string | readonly string[] = []): Row[] {
  return [texts].flat().map((text, i) => [i === 0 ? label : '', text]);
}

/** Labels below each other, texts beside them. No line is longer than `width`, unless a single word is. */
export function formatRows(rows: readonly Row[], width = 80): string {
  const labelWidth = Math.max(...rows.map(([label]) => label.length)) + 2;
  return rows
    .flatMap(([label, text]) =>
      wrapText(text, width - labelWidth - 2).map((line, i) =>
        `  ${(i === 0 ? label : '').padEnd(labelWidth)}${line}`.trimEnd(),
      ),
    )
    .join('\n');
}

/**
 * Stores lines of JSON in few bytes. Most lines of a history differ from an earlier one only in numbers that
 * grow steadily, and a compressor sees that only if it gets the steps of each number in a row.
 */

export interface Columns {
  /** A line without its numbers, and for each of them the steps from one such line to the next. */
  shapes: [text: string, steps: number[][]][];
  /** The index of each line's shape. */
  order: number[];
}

/** Also the counter at the end of a value, as in "probe-1/178". Those in names belong to the shape. */
const integer = /(?<=[:,[/])(?:0|[1-9]\d{0,14})(?=[,}\]"])/g;
/** JSON has none. */
const blank = '\t';

export function toColumns(lines: readonly string[]): Columns {
  const shapes = new Map<string, { index: number; last: number[]; steps: number[][] }>();
  const order = lines.map((line) => {
    const numbers = Array.from(line.matchAll(integer), Number);
    const shape = shapes.getOrInsertComputed(line.replaceAll(integer, blank), () => ({
      index: shapes.size,
      last: [],
      steps: numbers.map(() => []),
    }));
    for (const [column, number] of numbers.entries())
      shape.steps[column]!.push(number - (shape.last[column] ?? 0));
    shape.last = numbers;
    return shape.index;
  });
  return { shapes: Array.from(shapes, ([text, { steps }]) => [text, steps]), order };
}

export function toLines({ shapes, order }: Columns): string[] {
  const readers = shapes.map(([text, steps]) => {
    const numbers = steps.map(() => 0);
    let row = -1;
    return () => {
      row++;
      for (const [column, each] of steps.entries()) numbers[column]! += each[row]!;
      return String.raw({ raw: text.split(blank) }, ...numbers);
    };
  });
  return order.map((index) => readers[index]!());
}

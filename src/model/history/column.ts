/** A growing column of numbers, 0 where nothing was written. Rows go up to 2^32 - 2. */
export interface Column {
  get(row: number): number;
  set(row: number, value: number): void;
}

/** 4,096 rows: with longer chunks, most of the time to check a short history goes into empty memory. */
const chunkBits = 12;
const chunkRows = 1 << chunkBits;

/** Neighbouring rows have similar offsets and times, so a chunk stores how far each is above a base. */
interface Chunk {
  base: number;
  /** 0 stands for the value 0. */
  distances: Uint8Array | Uint16Array | Uint32Array | Float64Array;
}

/** The first value of a chunk need not be its lowest. */
const roomBelow = 100;

/** Creates a column in chunks, so that it grows without copies and empty parts need no memory. */
export function createColumn(): Column {
  const chunks: Chunk[] = [];
  return {
    get(row) {
      const chunk = chunks[row >>> chunkBits];
      return chunk === undefined ? 0 : readValue(chunk, row % chunkRows);
    },
    set(row, value) {
      const index = row >>> chunkBits;
      chunks[index] ??= { base: Math.max(0, value - roomBelow), distances: new Uint8Array(chunkRows) };
      while (!tryToWrite(chunks[index], row % chunkRows, value)) chunks[index] = widen(chunks[index]);
    },
  };
}

function readValue({ base, distances }: Chunk, at: number): number {
  const distance = distances[at]!;
  return distance === 0 ? 0 : base + distance;
}

function tryToWrite(chunk: Chunk, at: number, value: number): boolean {
  chunk.distances[at] = value === 0 ? 0 : value - chunk.base;
  return readValue(chunk, at) === value || chunk.distances instanceof Float64Array;
}

/** The widest kind has no base, so that it holds any number exactly. */
function widen(chunk: Chunk): Chunk {
  const { base, distances } = chunk;
  if (distances instanceof Uint8Array) return { base, distances: new Uint16Array(distances) };
  if (distances instanceof Uint16Array) return { base, distances: new Uint32Array(distances) };
  return { base: 0, distances: new Float64Array(chunkRows).map((_, at) => readValue(chunk, at)) };
}

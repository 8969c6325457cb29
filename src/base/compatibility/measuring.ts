/** The options and the result of `measureHistory`, as programs for the first version use them. */

export interface EarlierOptions {
  /** @deprecated use `newClientsEveryMs` */
  newcomersEveryMs?: number | undefined;
}

export function renameMeasureOptions<T extends { newClientsEveryMs?: number | undefined }>(
  options: T & EarlierOptions,
): T {
  return { ...options, newClientsEveryMs: options.newClientsEveryMs ?? options.newcomersEveryMs };
}

interface Present {
  isComplete: boolean;
  newClients: unknown;
  harness: object;
}

/** Adds `isWhole`, `newcomers`, and the fields that are in `harness` now, such as `stalls`. */
export function addEarlierFields<T extends Present>(
  measured: T,
): T & T['harness'] & { isWhole: boolean; newcomers: T['newClients'] } {
  return { ...measured.harness, ...measured, isWhole: measured.isComplete, newcomers: measured.newClients };
}

/** The records that the fault `odd-record` can write. */
export const oddityNames = {
  invalid: 'an invalid record',
  repeated: 'a repeated record',
  tombstone: 'a tombstone',
  'empty-value': 'a record with an empty value',
  keyless: 'a record without a key',
  'empty-object': 'a record with the value {}',
  'unknown-schema': 'a record with an unknown schema id',
} as const;
export type Oddity = keyof typeof oddityNames;
export const oddities = Object.keys(oddityNames) as Oddity[];

/** The records that the fault `odd-record` can write. Stored files have the key as `oddity`. */
export const oddRecordNames = {
  invalid: 'an invalid record',
  repeated: 'a repeated record',
  tombstone: 'a tombstone',
  'empty-value': 'a record with an empty value',
  keyless: 'a record without a key',
  'empty-object': 'a record with the value {}',
  'unknown-schema': 'a record with an unknown schema id',
} as const;
export type OddRecordKind = keyof typeof oddRecordNames;
export const oddRecordKinds = Object.keys(oddRecordNames) as OddRecordKind[];

import type { Table } from '../../../base/text/table.ts';

/** A part of the document. It shows its items, then its table, its notes and its diff. */
export interface Section extends Table {
  /** Whole sentences. */
  items?: readonly string[];
  /** Whether the items have numbers instead of bullets. */
  isNumbered?: boolean;
  diff?: readonly string[];
}

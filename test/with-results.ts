/** Nearly every test reads or writes a result. */
import { loadResults } from '../src/entry/extensions.ts';

await loadResults();

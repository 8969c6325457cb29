/** A model read the reports and the libraries' source, and predicted each result before its first run. */
import type { Bug } from '../bug.ts';
import { further } from './further.ts';
import { go } from './go.ts';
import { java } from './java.ts';
import { node } from './node.ts';
import { python } from './python.ts';

export const bugs: Bug[] = [...java, ...python, ...node, ...go, ...further];

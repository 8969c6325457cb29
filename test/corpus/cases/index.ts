/** Each answer was written down before the first run of its case. */
import { toCases } from '../../live/track-record/bug.ts';
import { frameworks as frameworkBugs } from '../../live/track-record/bugs/frameworks.ts';
import { bugs } from '../../live/track-record/bugs/index.ts';
import type { Cases } from '../case.ts';
import { everyday } from './everyday.ts';
import { frameworks } from './frameworks.ts';
import { handlers } from './handlers.ts';
import { libraries } from './libraries.ts';
import { offsets } from './offsets.ts';
import { results } from './results.ts';
import { unseen } from './unseen.ts';

export const cases: Cases = {
  ...offsets,
  ...handlers,
  ...results,
  ...frameworks,
  ...libraries,
  ...everyday,
  ...unseen,
  ...Object.fromEntries([...bugs, ...frameworkBugs].flatMap(toCases)),
};

import type { Gap } from '../../../base/gap.ts';
import type { RunContext } from '../../../judge/extensions/context.ts';
import { errorBehindProxy, suspectProxy } from '../../../judge/extensions/proxy-gap.ts';

const afterProxyError = ` after "${errorBehindProxy}"`;

export const describeExit = (reason: string, hasProxyError: boolean): string =>
  `the service exited (${reason})${hasProxyError ? afterProxyError : ''} and was restarted`;

export const listProxyGaps = (run: RunContext): Gap[] =>
  run.harness.notes.some(({ hasProxyError }) => hasProxyError) ? suspectProxy(run) : [];

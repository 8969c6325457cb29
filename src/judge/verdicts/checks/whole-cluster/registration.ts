import { greatest } from 'd3-array';
import { formatDuration } from '../../../../base/text/words.ts';
import type { Check } from '../../../extensions/check.ts';

/** Brokers try again every two seconds, and a restart that takes a few of them longer changes no plan. */
const noticeableMs = 5_000;

/** Never fails: clients do not wait for such a broker, but its replicas stay out of the ISR for longer. */
export const promptRegistration: Check = {
  id: 'prompt-registration',
  title: 'A broker can register at once after a controlled shutdown',
  judge({ processes: { refusals = [] }, actions }) {
    const afterShutdown = refusals.filter(({ node, fromMs }) =>
      actions.some((each) => each.node === node && each.atMs - each.tookMs < fromMs && fromMs < each.atMs),
    );
    const longest = greatest(afterShutdown, ({ forMs }) => forMs);
    if (longest === undefined || longest.forMs < noticeableMs) return undefined;
    const finding = `after a controlled shutdown, the controller refused to register ${longest.node} for ${formatDuration(longest.forMs)}, until its old session had expired (broker.session.timeout.ms)`;
    return { state: 'not-checked', finding, notices: [finding], gaps: [] };
  },
};

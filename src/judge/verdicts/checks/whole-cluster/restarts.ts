import { greatest } from 'd3-array';
import { formatDuration } from '../../../../base/text/words.ts';
import type { ControllerWait } from '../../../../model/history/measures/whole-cluster/controller-waits.ts';
import type { Check } from '../../../extensions/check.ts';

/**
 * Brokers ask every two seconds. A controlled shutdown usually needs two such rounds, and up to five on a
 * busy machine.
 */
const noticeableMs = { shutdown: 15_000, registration: 5_000 };

/** Never fails: clients do not wait for such a broker, but its replicas stay out of the ISR for longer. */
export const promptRestarts: Check = {
  id: 'prompt-restarts',
  title: 'The controller does not delay a planned restart',
  judge({ wholeCluster, actions }) {
    // After a crash, a broker has to wait for its old session.
    const isPlanned = ({ is, node, fromMs }: ControllerWait): boolean =>
      is === 'shutdown' ||
      actions.some((each) => each.node === node && each.atMs - each.tookMs < fromMs && fromMs < each.atMs);
    const long = (wholeCluster?.controllerWaits ?? []).filter(
      (each) => each.forMs >= noticeableMs[each.is] && isPlanned(each),
    );
    if (long.length === 0) return undefined;
    const notices = Array.from(Map.groupBy(long, ({ is }) => is).values(), (same) =>
      describeWait(greatest(same, ({ forMs }) => forMs)!),
    );
    return { state: 'not-checked', finding: notices.join('; '), notices, gaps: [] };
  },
};

const describeWait = ({ is, node, forMs }: ControllerWait): string =>
  is === 'shutdown'
    ? `${node} waited ${formatDuration(forMs)} until the controller approved its controlled shutdown`
    : `after a controlled shutdown, the controller refused to register ${node} for ${formatDuration(forMs)}, until its old session had expired (broker.session.timeout.ms)`;

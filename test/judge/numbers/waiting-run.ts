import type { Run } from '../../../src/judge/formats/run-json.ts';
import { markNodeStarts } from '../../../src/judge/numbers/node-starts.ts';
import type { NodeStart } from '../../../src/model/history/measures/node-starts.ts';
import { literalRun } from '../literal-results.ts';

interface Options extends Pick<NodeStart, 'sessionWait'> {
  startMs: number;
  downMs?: number;
  nodes?: string[];
  isExisting?: boolean;
  isMarked?: boolean;
}

/** Nodes are down from 10 s on. Writes resume half a second after they have started. */
export function waitForStart(options: Options): Run {
  const {
    startMs,
    downMs = 20_000,
    nodes = ['broker-1', 'broker-2'],
    sessionWait,
    isExisting,
    isMarked = true,
  } = options;
  const [fromMs, toMs] = [10_000 + downMs, 10_000 + downMs + startMs];
  const base = literalRun({}, downMs + startMs + 500);
  const all = ['broker', 'controller'].flatMap((role) =>
    [1, 2, 3].map((id) => ({ name: `${role}-${id}`, id, roles: [role] })),
  );
  const run: Run = {
    ...base,
    cluster: { ...base.cluster, nodes: all, ...(isExisting && { isExisting }) },
    phases: [{ name: 'healing', atMs: fromMs }],
    faults: [{ ...base.faults[0]!, nodes, healedAtMs: toMs }],
    processes: { ...base.processes, starts: nodes.map((node) => ({ node, fromMs, toMs, sessionWait })) },
  };
  return isMarked ? markNodeStarts(run) : run;
}

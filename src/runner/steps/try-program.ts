import { z } from 'zod';
import { maskText } from '../../base/secrets/mask-text.ts';
import { findNodes, getPort } from '../../model/cluster/topology.ts';
import { defineStep, findActiveController } from './step.ts';

export const tryProgram = defineStep({
  kind: 'try-program',
  summary: "runs one of Kafka's command-line tools, and records whether it succeeds",
  leavesTraces: true,
  schema: z.strictObject({
    do: z.literal('try-program'),
    mainClass: z.string(),
    movedTo: z.string().optional().describe('the class to run in Kafka versions that do not have mainClass'),
    arguments: z
      .array(z.string())
      .describe(
        'the arguments of the tool; the word ADDRESS is replaced with the address of the node, and LOG with the path of the metadata log',
      ),
    on: z.literal('broker').optional().describe('run the tool on a broker instead of the active controller'),
  }),
  describe: ({ mainClass, on }) =>
    `run ${mainClass} on ${on === 'broker' ? 'a broker' : 'the active controller'}`,
  modes: ['kraft'],
  needs: ['java'],
  phase: 'fault',
  async execute({ mainClass, movedTo, arguments: args, on }, context) {
    const { cluster } = context;
    const { topology, java } = cluster;
    const node = on === 'broker' ? findNodes(topology, 'broker')[0]! : await findActiveController(context);
    const port = getPort(topology.nodes, node, on === 'broker' ? 'replication' : 'quorum');
    const values: Record<string, string> = {
      ADDRESS: `127.0.0.1:${port}`,
      LOG: `${java.dataDirectory}/__cluster_metadata-0/00000000000000000000.log`,
    };
    const given = args.map((each) => values[each] ?? each);
    const first = await java.run(node, mainClass, given);
    const hasMoved = movedTo !== undefined && first.printed.includes('find or load main class');
    const { exitCode, printed } = hasMoved ? await java.run(node, movedTo, given) : first;
    const works = exitCode === 0;
    context.emit({
      kind: 'trial',
      what: [hasMoved ? movedTo : mainClass, ...args, ...(on === undefined ? [] : [`(at a ${on})`])].join(
        ' ',
      ),
      works,
      found: works ? 'it exited with status 0' : findError(printed),
    });
  },
});

const longestError = 400;

/** The line of a program's output that says why it failed: the first exception, otherwise the last line. */
export function findError(printed: string): string {
  const lines = printed.split('\n').filter((line) => line.trim() !== '');
  const line = lines.find((each) => /Exception|Error:/.test(each)) ?? lines.at(-1) ?? 'it printed nothing';
  return maskText(line).replace('Exception in thread "main"', '').trim().slice(0, longestError);
}

import { z } from 'zod';
import { defineStep, findActiveController } from './step.ts';
import { findError } from './try-program.ts';

/** Passes a configuration to the tool that formats storage, which is the first program to read it. */
export const tryConfiguration = defineStep({
  kind: 'try-configuration',
  summary: 'passes a configuration to kafka-storage format, and records whether it is accepted',
  leavesTraces: true,
  schema: z.strictObject({
    do: z.literal('try-configuration'),
    name: z.string().min(1),
    lines: z.array(z.string()).nonempty().describe('lines of server.properties'),
  }),
  describe: ({ name, lines }) => `format the storage of a node with ${name}: ${lines.join(' ')}`,
  modes: ['kraft'],
  needs: ['java'],
  phase: 'fault',
  async execute({ name, lines }, context) {
    const node = await findActiveController(context);
    const file = '/tmp/tried.properties';
    const content = [...lines, 'log.dirs=/tmp/tried', ''].join('\n');
    const { exitCode, printed } = await context.cluster.java.run(
      node,
      'kafka.tools.StorageTool',
      ['format', '--cluster-id', 'AAAAAAAAAAAAAAAAAAAAAQ', '--config', file],
      { [file]: content },
    );
    const works = exitCode === 0;
    const found = works ? 'the storage was formatted successfully' : findError(printed);
    context.emit({ kind: 'trial', what: name, works, found });
  },
});

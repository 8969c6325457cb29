import { z } from 'zod';
import { EnvironmentError } from '../../base/errors.ts';
import { parseDocumentedSettings } from '../../model/cluster/settings.ts';
import { defineStep, findActiveController } from './step.ts';

export const trySettings = defineStep({
  kind: 'try-settings',
  summary: 'checks whether the given settings exist in this Kafka version',
  leavesTraces: true,
  schema: z.strictObject({ do: z.literal('try-settings'), keys: z.array(z.string()).nonempty() }),
  describe: ({ keys }) => `check whether Kafka has the settings ${keys.join(', ')}`,
  modes: ['kraft'],
  needs: ['java'],
  phase: 'fault',
  async execute({ keys }, context) {
    const node = await findActiveController(context);
    const { printed } = await context.cluster.java.run(node, 'kafka.server.KafkaConfig', []);
    const known = parseDocumentedSettings(printed);
    if (known.size === 0)
      throw new EnvironmentError(`${node.name} did not print the list of Kafka's settings`);
    for (const key of keys) {
      const works = known.has(key);
      const found = works ? 'it is documented' : 'neither brokers nor controllers have this setting';
      context.emit({ kind: 'trial', what: key, works, found });
    }
  },
});

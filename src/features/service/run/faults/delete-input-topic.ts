import { EnvironmentError } from '../../../../base/errors.ts';
import { describeConfig } from '../../../../kafka/requests/configuration.ts';
import { deleteTopics } from '../../../../kafka/requests/own-resources.ts';
import { addPartitions } from '../../../../kafka/requests/topics.ts';
import { topicFault } from './topic-damage.ts';

/** Lets a service start before its topic exists, as in a new environment. */
export const deleteInputTopic = topicFault({
  kind: 'delete-input-topic',
  summary: 'deletes the first input topic of an idle service; healed by creating it again',
  async damage({ input: [name], topics }, { admin }) {
    if (name === undefined) throw new EnvironmentError('kafka-chaos knows no topic that your service reads');
    const reason = topics.explainUndeletable();
    if (reason !== undefined) return { unchecked: 'a start without the input topic', reason };
    const replicas = (await admin.topicState(name)).partitions.map((each) => [...each.replicas]);
    const countPartitions = async (): Promise<number> => (await admin.topicState(name)).partitions.length;
    const own = [...(await describeConfig(admin, { topic: name }))].filter(([, each]) => each.isOverridden);
    const config = Object.fromEntries(own.map(([key, { value }]) => [key, value ?? '']));
    let existing = 0;
    return {
      effect: `the topic ${name} does not exist`,
      apply: () => deleteTopics(admin, [name]),
      proveEffect: async () => ((await countPartitions()) === 0 ? { topic: name } : undefined),
      async undo() {
        // The brokers may have created it at the request of the service, with their own number of partitions.
        existing = await countPartitions();
        const shape = { partitions: replicas.length, replicationFactor: replicas[0]!.length, config };
        if (existing === 0) await admin.createTopic({ name, ...shape, replicas });
        else if (existing < replicas.length)
          await addPartitions(admin.connections, name, existing, replicas.slice(existing));
      },
      async proveHealed() {
        if ((await countPartitions()) < replicas.length) return undefined;
        await topics.reopen({ isReplaced: true });
        return { 'created automatically': existing > 0 };
      },
    };
  },
});

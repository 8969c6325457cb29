/**
 * Asks single brokers for the state of a topic, one after the other. It follows the bootstrap servers if they
 * become more.
 */
import { type Access, accessThrough } from '../../model/cluster/access.ts';
import { type Admin, openAdmin, type TopicState } from './admin.ts';

interface AdminsInTurn {
  /**
   * Skips brokers that still owe an answer.
   * @returns undefined if the broker does not answer, or all still owe one
   */
  askNext(topic: string): Promise<{ server: string; state: TopicState } | undefined>;
  close(): Promise<void>;
}

export function openAdminsInTurn(
  access: Access,
  clientId: string,
  limits: Parameters<typeof openAdmin>[2],
): AdminsInTurn {
  const admins = new Map<string, Admin>();
  const pending = new Set<string>();
  let turn = 0;
  return {
    async askNext(topic) {
      const servers = access.bootstrapServers;
      const inTurn = [...servers.slice(turn), ...servers.slice(0, turn)];
      const server = inTurn.find((each) => !pending.has(each));
      if (server === undefined) return undefined;
      turn = servers.indexOf(server) + 1;
      const admin = admins.getOrInsertComputed(server, () =>
        openAdmin(accessThrough(access, server), clientId, limits),
      );
      pending.add(server);
      const state = await admin.topicState(topic).catch(() => undefined);
      pending.delete(server);
      return state && { server, state };
    },
    async close() {
      await Promise.all(Array.from(admins.values(), (admin) => admin.close()));
    },
  };
}

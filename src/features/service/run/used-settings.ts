/** A team's service can ignore the client settings of `--set`. Its requests show some of them. */
import { UsageError } from '../../../base/errors.ts';
import type { ServiceClient } from '../../../model/cluster/libraries/service-client.ts';
import type { Settings } from '../../../model/cluster/settings.ts';

const visibleSettings = [
  { role: 'consumer', name: 'session.timeout.ms', field: 'sessionMs' },
  { role: 'consumer', name: 'max.poll.interval.ms', field: 'rebalanceMs' },
  { role: 'consumer', name: 'fetch.max.wait.ms', field: 'fetchWaitMs' },
  { role: 'consumer', name: 'group.protocol', field: 'groupProtocol' },
  { role: 'producer', name: 'transaction.timeout.ms', field: 'transactionMs' },
] as const;

export const hasVisibleSetting = (settings: Settings): boolean =>
  visibleSettings.some(({ role, name }) => settings[role]?.[name] !== undefined);

/** @throws UsageError if the requests of the clients show only other values than that of a setting */
export function requireUsedSettings(settings: Settings, clients: readonly ServiceClient[]): void {
  for (const { role, name, field } of visibleSettings) {
    const wanted = settings[role]?.[name];
    const seen = new Set(clients.flatMap((client) => client[field]?.toString() ?? []));
    if (wanted === undefined || seen.size === 0 || seen.has(wanted.toLowerCase())) continue;
    throw new UsageError(
      `your service ignores --set ${role}:${name}=${wanted}: its requests show ${[...seen].join(', ')}; change the setting in the service itself, or let a --service-command read KAFKA_CHAOS_${role.toUpperCase()}_SETTINGS`,
    );
  }
}

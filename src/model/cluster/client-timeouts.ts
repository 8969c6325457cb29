import type { ClientRole } from './libraries/library.ts';
import type { Settings } from './settings.ts';

/** A name with the prefix `producer.` or `consumer.` overrides the plain name, and `--set` overrides both. */
export function splitByRole(
  clientSettings: Readonly<Record<string, string>> | undefined,
  { producer, consumer }: Settings,
): Record<ClientRole, Record<string, string>> {
  const read = (role: ClientRole) => {
    const all = Object.entries(clientSettings ?? {});
    const own = all.filter(([name]) => name.startsWith(`${role}.`));
    return Object.fromEntries([
      ...all.filter(([name]) => !/^(producer|consumer)\./.test(name)),
      ...own.map(([name, value]) => [name.slice(role.length + 1), value]),
    ]);
  };
  return { producer: { ...read('producer'), ...producer }, consumer: { ...read('consumer'), ...consumer } };
}

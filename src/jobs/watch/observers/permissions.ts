import { fetchAcls } from '../../../kafka/requests/acls.ts';
import { ifAvailable } from '../../../kafka/requests/request.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { type AclRule, formatAcl, subtractAcls } from '../../../model/cluster/description.ts';
import { trackChanges } from '../../../model/history/changes.ts';
import type { WithdrawnAcl } from '../events.ts';
import type { ConnectedContext } from './context.ts';
import { compareAcls } from './restriction-rules.ts';
import type { RecordRestrictions, SettingsObserver } from './settings.ts';

/** An ACL has about 50 bytes, so this keeps the responses below 5 KB/s. */
const pausesMs = { shortest: 1_000, perAcl: 10 };

/** Polls the ACLs. It records nothing if they cannot be read. */
export async function observePermissions(
  { connections, clock, emit, signal }: ConnectedContext,
  record: RecordRestrictions,
): Promise<SettingsObserver> {
  const read = () => connections.sendToAny(fetchAcls);
  const first = await ifAvailable(read());
  const pauseMs = Math.max(pausesMs.shortest, pausesMs.perAcl * (first?.length ?? 0));
  const findChanges = trackChanges<WithdrawnAcl>();
  if (first !== undefined) emit({ kind: 'withdrawn-acls', pauseMs, acls: findChanges([]) });
  let isWithdrawn = false;

  const sample = async (): Promise<void> => {
    if (first == null || signal.aborted) return;
    const askedNs = clock.now();
    const acls = await read().catch(() => null);
    if (acls === null) return;
    const withdrawn = listWithdrawn(first, acls);
    isWithdrawn = withdrawn.length > 0;
    emit({ kind: 'withdrawn-acls', pauseMs, acls: findChanges(withdrawn) });
    record('ACLs', compareAcls(first, acls), askedNs);
  };
  return {
    sample,
    async follow() {
      // Without an authorizer, or the permission to read its rules, there is nothing to follow.
      while (first != null && !signal.aborted) {
        await pause(isWithdrawn ? Math.max(pausesMs.shortest, pauseMs / 10) : pauseMs, signal);
        await sample();
      }
    },
  };
}

/** Each ALLOW that is missing, and each new DENY. */
export const listWithdrawn = (first: readonly AclRule[], now: readonly AclRule[]): [string, WithdrawnAcl][] =>
  [
    ...subtractAcls(first, now).filter(({ permission }) => permission === 'ALLOW'),
    ...subtractAcls(now, first).filter(({ permission }) => permission === 'DENY'),
  ].map((acl) => [formatAcl(acl), { permission: acl.permission, resourceName: acl.resourceName }]);

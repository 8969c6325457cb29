/** Compares the behaviour of the cluster before and after an upgrade. The verdict does not depend on it. */

import { getLeastSessionMs } from '../../../model/cluster/failover.ts';
import {
  createKRaftSession,
  findSession,
  predictSession,
  type Session,
  sessionKeys,
  type Values,
} from '../../../model/cluster/session.ts';
import type { SettingsInEffect } from '../../../model/history/measures/settings-in-effect.ts';
import type { ConfigurationSummary } from '../model/upgrade-json.ts';
import type { Rehearsal } from './rehearsal.ts';

export type ChangedSetting = ConfigurationSummary['newDefaults'][number];

export interface Behaviour {
  /** Whether the nodes reported their settings before and after a complete upgrade. */
  isRecorded: boolean;
  /** Missing if it is not known. */
  sessions: { before: Session; after: Session; isRecorded: boolean } | undefined;
  /** The changed settings, except those of the sessions. Without a record, the documented defaults. */
  changed: ChangedSetting[];
}

export function compareBehaviour(rehearsal: Rehearsal): Behaviour {
  const { request, report, endsOnOldVersion } = rehearsal;
  const { newDefaults = [], leftOut = [], replaced = [] } = request.configuration ?? {};
  const isComplete = report?.missing.length === 0 && !endsOnOldVersion;
  const record = isComplete ? report.run.settingsInEffect : undefined;
  // The test cluster had another value than the user's brokers.
  const isOwn = (key: string): boolean => !leftOut.includes(key) && !replaced.includes(key);
  const ofSession: readonly string[] = Object.values(sessionKeys);
  const { withNewVersion = {} } = request.configuration?.settings ?? {};
  const applySetAfter = (each: ChangedSetting): ChangedSetting => ({
    ...each,
    after: withNewVersion[each.key] ?? each.after,
  });
  const changed = record === undefined ? newDefaults.map(applySetAfter) : listChanged(record);
  return {
    isRecorded: record !== undefined,
    sessions: ofSession.every(isOwn) ? compareSessions(rehearsal, record) : undefined,
    changed: changed.filter(({ key }) => isOwn(key) && !ofSession.includes(key)),
  };
}

const listChanged = ({ before, after }: SettingsInEffect): ChangedSetting[] =>
  Object.keys(before)
    .sort()
    .map((key) => ({ key, before: before[key] ?? null, after: after[key] ?? null }));

function compareSessions({ request, report }: Rehearsal, record?: SettingsInEffect): Behaviour['sessions'] {
  const { mode, configuration } = request;
  const [hadZooKeeper, hasZooKeeper] = [mode.startsWith('zk'), mode === 'zk'];
  const [before, after] = record
    ? [findSession(record.before, hadZooKeeper), findSession(record.after, hasZooKeeper)]
    : [];
  if (before && after) return { before, after, isRecorded: true };
  // Earlier results do not have the timeouts of the file, but their brokers reported them at the start.
  const written: Values | undefined =
    configuration?.behaviour?.timeouts ??
    Object.values(report?.run.cluster.effectiveConfig ?? {}).find((each) => sessionKeys.zooKeeper in each) ??
    (configuration?.file === null ? {} : undefined);
  // In a rolling upgrade, the same file would only predict the same session.
  if (written === undefined || mode !== 'zk-to-kraft') return undefined;
  const [first, last] = [
    predictSession(written, true),
    predictSession({ ...written, ...configuration?.settings?.controllers }, false),
  ];
  return first && last && { before: first, after: last, isRecorded: false };
}

/** The KRaft session that survives the same pause as before; undefined if nothing gets worse without it. */
export function findEquivalentSession(before: Session, after: Session): Session | undefined {
  const { heartbeatMs } = after;
  const isWorse = after.pauseMs < before.pauseMs || after.detectionMs > before.detectionMs;
  if (heartbeatMs === undefined || !isWorse) return undefined;
  const timeoutMs = Math.ceil(getLeastSessionMs(before.pauseMs, heartbeatMs) / 100) * 100;
  return timeoutMs === after.timeoutMs ? undefined : createKRaftSession(timeoutMs, heartbeatMs);
}

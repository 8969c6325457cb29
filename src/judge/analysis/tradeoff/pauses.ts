/**
 * Chooses a timeout by how long a team's brokers pause: the shortest outage with which such a pause costs no
 * election. But clients lose less in an election than in an outage, so avoiding elections never justifies a
 * longer outage than Kafka's default has.
 */
import {
  defaultBrokerHeartbeatMs,
  getLeastSessionMs,
  getSurvivedPauseMs,
} from '../../../model/cluster/failover.ts';
import { type CompletePoint, getLength, isOverlapping, type SweepPoint } from './points.ts';
import type { SettingValue } from './setting-values.ts';
import type { SilenceEffect } from './silences.ts';

export const listPauses = ({ silences }: SweepPoint): SilenceEffect[] =>
  silences.filter(({ kind }) => kind === 'pause');

/** The shortest measured pause that is at least as long, or else the longest one. */
export function findPause(point: SweepPoint, ms: number): SilenceEffect {
  const pauses = listPauses(point);
  return pauses.find(({ lengthMs }) => lengthMs >= ms) ?? pauses.at(-1)!;
}

function readNumber({ settings }: SweepPoint, name: string): number | undefined {
  const setting = settings.find(({ key }) => key === name);
  return setting && Number(setting.effective ?? setting.value);
}

const heartbeatKey = 'broker.heartbeat.interval.ms';

/** The session of a broker in KRaft; undefined if the sweep does not change it. */
function readKraftSession(point: SweepPoint): { timeoutMs: number; heartbeatMs: number } | undefined {
  const timeoutMs = readNumber(point, 'broker.session.timeout.ms');
  const heartbeatMs = readNumber(point, heartbeatKey) ?? defaultBrokerHeartbeatMs;
  return timeoutMs === undefined ? undefined : { timeoutMs, heartbeatMs };
}

/**
 * The heartbeat interval that a point needs besides its settings, so that one lost heartbeat does not end a
 * session. Newer releases of Kafka log an error if it is more than half of the timeout.
 */
export function findNeededHeartbeat(point: SweepPoint): SettingValue | undefined {
  const session = readKraftSession(point);
  if (session === undefined || getLeastSessionMs(0, session.heartbeatMs) <= session.timeoutMs)
    return undefined;
  return {
    role: 'broker',
    key: heartbeatKey,
    value: String(Math.max(100, Math.floor(session.timeoutMs / 300) * 100)),
  };
}

/** A pause can begin just before a heartbeat is due. A few runs can miss this case by luck. */
function getSafePauseMs(point: SweepPoint): number {
  const session = readKraftSession(point);
  const timeoutMs = session?.timeoutMs ?? readNumber(point, 'zookeeper.session.timeout.ms') ?? Infinity;
  return getSurvivedPauseMs(timeoutMs, session?.heartbeatMs);
}

/**
 * The longest pause that cost no election in any run, and for which the session is long enough; 0 without
 * such a pause.
 */
export function getToleratedPauseMs(point: SweepPoint): number {
  const pauses = listPauses(point);
  const first = pauses.findIndex(({ elections }) => elections > 0);
  const tolerated = first === -1 ? pauses : pauses.slice(0, first);
  return Math.min(tolerated.at(-1)?.lengthMs ?? 0, getSafePauseMs(point));
}

/**
 * @param points those within the team's limits, the shortest outage first
 * @param longestPauseMs Infinity if it is unknown
 */
export function chooseByPause(points: readonly CompletePoint[], longestPauseMs: number): CompletePoint {
  const standard = points.find(({ isDefault }) => isDefault);
  const acceptable = points.filter(
    ({ outage }) => standard === undefined || getLength(outage) <= getLength(standard.outage),
  );
  const [shortest] = acceptable.filter((point) => getToleratedPauseMs(point) >= longestPauseMs);
  if (shortest === undefined) {
    const isMoreTolerant = (a: SweepPoint, b: SweepPoint) => getToleratedPauseMs(a) > getToleratedPauseMs(b);
    return standard ?? acceptable.reduce((best, each) => (isMoreTolerant(each, best) ? each : best));
  }
  // A change of the configuration needs a gain that is no chance.
  const isAsGood =
    standard !== undefined &&
    isOverlapping(standard.outage, shortest.outage) &&
    getToleratedPauseMs(standard) >= longestPauseMs;
  return isAsGood ? standard : shortest;
}

export interface PauseRange {
  /** The longest pause that the point tolerates. */
  upToMs: number;
  point: CompletePoint;
}

/**
 * Which point is chosen for which longest pause, the shortest first. Each tolerates the pauses of its range.
 */
export function listPauseRanges(points: readonly CompletePoint[]): PauseRange[] {
  return [...new Set(points.map(getToleratedPauseMs))]
    .sort((a, b) => a - b)
    .map((upToMs) => ({ upToMs, point: chooseByPause(points, upToMs) }))
    .filter(({ upToMs, point }) => upToMs > 0 && getToleratedPauseMs(point) >= upToMs)
    .filter(({ point }, i, all) => point !== all[i + 1]?.point);
}

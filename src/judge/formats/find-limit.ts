/**
 * Which limit applies to an experiment and a party. Runs, upgrades, watches, reports and the advice all ask
 * here, so that the advice never promises what a run then refuses.
 */
import type { Party } from '../extensions/feature.ts';

/** The team's general limits, or an entry under `accept`. */
interface Layer {
  maxOutageMs?: number | undefined;
  /** Whose outages `maxOutageMs` covers; missing for all. */
  of?: readonly Party[] | undefined;
  /** By measure. */
  limits?: Readonly<Record<string, number>>;
  /** Missing for all experiments. A run stores only its own acceptances, and so without this name. */
  experiment?: string | undefined;
  /** It was written with failures in mind, but the run is a planned change. */
  isGeneral?: boolean | undefined;
}

export interface LimitedObjectives extends Pick<Layer, 'maxOutageMs' | 'limits'> {
  isPlanned?: boolean | undefined;
  accepted?: readonly Layer[] | undefined;
}

/**
 * Each acceptance can raise `max-outage` for its parties, and a limit for one measure replaces all before it.
 * @param party undefined for a measure that is no outage
 * @param measure without it, limits for single measures are left out
 * @returns ms for an outage; undefined if there is no limit
 */
export function findLimit(
  { maxOutageMs, limits = {}, isPlanned, accepted = [] }: LimitedObjectives,
  experiment: string,
  party: Party | undefined,
  measure?: string,
): number | undefined {
  const layers: Layer[] = [{ maxOutageMs, limits, isGeneral: isPlanned }, ...accepted];
  let limit: number | undefined;
  for (const layer of layers) {
    if ((layer.experiment ?? experiment) !== experiment) continue;
    // A limit that leaves room for a crash must not let a killed broker pass for a clean shutdown.
    const cap = (wanted: number): number =>
      layer.isGeneral && party === 'kafka' ? Math.min(wanted, limit ?? Infinity) : wanted;
    const isCovered = party !== undefined && (layer.of?.includes(party) ?? true);
    if (isCovered && layer.maxOutageMs !== undefined) limit = cap(Math.max(layer.maxOutageMs, limit ?? 0));
    const named = measure === undefined ? undefined : layer.limits?.[measure];
    if (named !== undefined) limit = cap(named);
  }
  return limit;
}

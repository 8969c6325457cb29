/**
 * Keeps thousands of runs in memory: most of a run is the configuration of its nodes, and that is nearly the
 * same in all runs.
 */
import type { Run } from '../formats/run-json.ts';

type EffectiveConfig = Run['cluster']['effectiveConfig'];
type Settings = EffectiveConfig[string];

/** The first configuration with the same names of settings. Brokers of one version report the same names. */
const bases = new Map<string, Settings>();

/**
 * Returns an equal configuration that stores only what differs from earlier ones, and puts a node together
 * when it is read.
 */
export function shareSettings(config: EffectiveConfig): EffectiveConfig {
  const shared: EffectiveConfig = {};
  for (const [node, settings] of Object.entries(config)) {
    const names = Object.keys(settings).join();
    const base = bases.getOrInsert(names, settings);
    const changed = Object.entries(settings).filter(([name, value]) => value !== base[name]);
    const get = () => ({ ...base, ...Object.fromEntries(changed) });
    Object.defineProperty(shared, node, { get, enumerable: true });
  }
  return shared;
}

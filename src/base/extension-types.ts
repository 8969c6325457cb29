/**
 * The types that features and jobs add to those of the engine. Each one extends these interfaces from its own
 * folder, with `declare module`, so that the engine imports none of them.
 */
// biome-ignore-all lint/suspicious/noEmptyInterface: only an interface can be extended from another module

/** By the name of the extension: the union of its events in a history. */
export interface AddedEvents {}
/** The fields of run.json. */
export interface AddedResults {}
/** The fields that the header of a history has, and from there run.json. Each is missing in other runs. */
export interface AddedFacts {}
/** The rules that name causes, by the kind of the cause. */
export interface AddedCauses {}

/** The fields of a diagnosis. */
export interface AddedFindings {}

/** The fields of timeline.json. */
export interface AddedTimelines {}
/** The schemas of the fields of an experiment's `workload`. */
export interface AddedWorkloads {}
/** By the name of the extension: the union of its faults. */
export interface AddedFaults {}
/** Further members of a fault, which only the extension reads. */
export interface AddedFaultTraits {}
/** By the name of the extension: the union of its kinds of steps. */
export interface AddedSteps {}
/** What a participant offers to its faults and steps. */
export interface AddedControls {}
/** The values of the options that are added to the commands which read a team's setup. */
export interface AddedFlags {}
/** What the rules of risks know about a team's setup. */
export interface AddedSetup {}
/** What a `ClusterAddOn` makes a booted cluster able to do. */
export interface AddedAbilities {}

/** The methods of a cluster in the library. */
export interface AddedClusterMethods {}

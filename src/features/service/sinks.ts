/** What a run and its checker must agree on if the results of a service appear in several outlets. */

/** The name of the outlet that is no topic. */
export const commandOutlet = "the command's output";

/**
 * Whether an input has reached only some of the outlets that each input must reach together.
 * @param together the outlets in which every input appeared before any fault
 */
export function isPartial(reached: readonly string[], together: readonly string[]): boolean {
  const { length } = together.filter((outlet) => reached.includes(outlet));
  return length > 0 && length < together.length;
}

/**
 * A cause is named only if evidence shows it. The rules for a run, and those for a service, have this shape.
 */
export interface CauseRule<Input, Found, Context, Words> {
  /** @returns undefined unless the input shows the cause */
  find(input: Input): Found | undefined;
  /** It reads only what was found, so that stored results get the same words. */
  word(found: Found, context: Context): Words;
  /** The cause is left out if one of these is found, because they explain the same evidence better. */
  yieldsTo?: readonly string[];
}

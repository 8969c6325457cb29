/**
 * Returns a test for names. In a pattern, `*` stands for any number of characters, and every other character
 * for itself.
 */
export function matchPatterns(patterns: readonly string[]): (name: string) => boolean {
  if (patterns.length === 0) return () => false;
  const alternatives = patterns.map((pattern) =>
    pattern
      .split(/\*+/)
      .map((part) => part.replaceAll(/[^\w-]/g, '\\$&'))
      .join('.*'),
  );
  const expression = new RegExp(`^(?:${alternatives.join('|')})$`);
  return (name) => expression.test(name);
}

/** Replaces variables as Compose does. */

export type Variables = Readonly<Record<string, string | undefined>>;

/** A default can contain further variables, as in `${A:-${B}}`. */
const reference =
  /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?:(:?)([-+?])((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*))?\})/g;

/** A variable without a value and a default stays as `${NAME}`, because production may have one. */
export function interpolate(text: string, variables: Variables): string {
  return text.replaceAll(
    reference,
    (_, plain?: string, braced?: string, colon?: string, operator?: string, operand = '') => {
      const name = plain ?? braced;
      if (name === undefined) return '$';
      const value = Object.hasOwn(variables, name) ? variables[name] : undefined;
      const isSet = value !== undefined && !(colon && value === '');
      if (operator === '+') return isSet ? interpolate(operand, variables) : '';
      if (isSet) return value;
      return operator === '-' ? interpolate(operand, variables) : `\${${name}}`;
    },
  );
}

/** @returns the first variable that `interpolate` has left in the text */
export const findUnsetVariable = (text: string): string | undefined => /\$\{(\w+)\}/.exec(text)?.[1];

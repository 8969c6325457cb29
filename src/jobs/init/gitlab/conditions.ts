/** Evaluates the `if` of a GitLab rule for the nightly schedule, which runs on the default branch. */

export const scheduleVariable = 'KAFKA_CHAOS_NIGHTLY';
export const scheduleCondition = `$${scheduleVariable} == "true"`;

/** Undefined if only GitLab can tell: it knows the project's variables and the name of the branch. */
export type Truth = boolean | undefined;

export const not = (truth: Truth): Truth => (truth === undefined ? undefined : !truth);
export const anyOf = (truths: readonly Truth[]): Truth =>
  truths.includes(true) || (truths.includes(undefined) ? undefined : false);
export const allOf = (truths: readonly Truth[]): Truth => not(anyOf(truths.map(not)));

const defaultBranch = Symbol('default branch');
/** Null if a variable is not set, and undefined if its value is unknown. */
type Value = string | typeof defaultBranch | null | undefined;

const tokenPattern = /"[^"]*"|'[^']*'|\/(?:\\.|[^/\\])*\/\w*|[=!][=~]|&&|\|\||\$?\w+|\S/g;

export function evaluateCondition(condition: string): Truth {
  const tokens: string[] = condition.match(tokenPattern) ?? [];
  const take = (token: string): boolean => tokens[0] === token && Boolean(tokens.shift());
  const readList = (separator: string, read: () => Truth): Truth[] => [
    read(),
    ...(take(separator) ? readList(separator, read) : []),
  ];
  const readExpression = (): Truth => anyOf(readList('||', () => allOf(readList('&&', readTerm))));
  const readTerm = (): Truth => {
    if (take('(')) {
      const inner = readExpression();
      return take(')') ? inner : undefined;
    }
    const left = toValue(tokens.shift());
    if (take('==')) return isEqual(left, toValue(tokens.shift()));
    if (take('!=')) return not(isEqual(left, toValue(tokens.shift())));
    if (take('=~')) return isMatch(left, tokens.shift());
    if (take('!~')) return not(isMatch(left, tokens.shift()));
    return left === undefined ? undefined : Boolean(left);
  };
  const truth = readExpression();
  return tokens.length === 0 ? truth : undefined;
}

function toValue(token = ''): Value {
  if (/^["']/.test(token)) return token.includes('$[[') ? undefined : token.slice(1, -1);
  if (token === `$${scheduleVariable}`) return 'true';
  if (token === '$CI_PIPELINE_SOURCE') return 'schedule';
  if (/^\$CI_(COMMIT_BRANCH|COMMIT_REF_NAME|DEFAULT_BRANCH)$/.test(token)) return defaultBranch;
  return /^(null|\$CI_(COMMIT_TAG|MERGE_REQUEST_\w+))$/.test(token) ? null : undefined;
}

function isEqual(left: Value, right: Value): Truth {
  if (left === undefined || right === undefined) return undefined;
  const needsBranchName = left && right && typeof left !== typeof right;
  return needsBranchName ? undefined : left === right;
}

function isMatch(value: Value, pattern = ''): Truth {
  const [, source, flags] = /^\/(.*)\/(\w*)$/.exec(pattern) ?? [];
  if (source === undefined || value === undefined || value === defaultBranch) return undefined;
  try {
    // With this flag, syntax that only GitLab's RE2 has is an error, and does not change its meaning.
    return new RegExp(source, `${flags}u`).test(value ?? '');
  } catch {
    return undefined;
  }
}

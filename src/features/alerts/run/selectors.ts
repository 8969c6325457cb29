import { parser } from '@prometheus-io/lezer-promql';

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/**
 * Returns the selectors of an expression that need series, in alternatives: `a / b or c` needs either `a` and
 * `b`, or `c`. `absent(a)` needs `a`, too: without it, the alert fires all the time.
 */
export function listNeededSelectors(expression: string): string[][] {
  const needs = (node: SyntaxNode): string[][] => {
    if (node.name === 'VectorSelector') return [[expression.slice(node.from, node.to)]];
    const children = listChildren(node);
    const operands = children.map(needs);
    if (children.some(({ name }) => name === 'Or')) return operands.flat().filter((each) => each.length > 0);
    if (children.some(({ name }) => name === 'Unless')) return operands[0]!;
    return operands.reduce((all, own) => all.flatMap((a) => own.map((b) => [...a, ...b])), [[]]);
  };
  return needs(parser.parse(expression).topNode);
}

export function listChildren(node: SyntaxNode): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child);
  return children;
}

/** The metric that a selector names; undefined for one such as `{job="kafka"}`. */
export function getMetricName(selector: string): string | undefined {
  return /^[\w:]+/.exec(selector)?.[0] ?? /__name__\s*=\s*["']([^"']+)/.exec(selector)?.[1];
}

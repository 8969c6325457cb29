/** Finds the places where a live test depends on the wording of a message. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

/** Shorter runs of words are mostly commands, or Kafka's own terms. */
const wordsInQuote = 3;

interface Text {
  node: ts.LiteralLikeNode;
  line: number;
}

const comparison = /(^|\.)(to[A-Z]\w*|stringContaining|stringMatching|includes|(starts|ends)With|RegExp)$/;

/** Other texts are inputs, or the test's own words. */
function isCompared(node: ts.Node): boolean {
  if (ts.isRegularExpressionLiteral(node)) return true;
  const call = ts.findAncestor(node, (each) => ts.isCallExpression(each) || ts.isNewExpression(each));
  return call !== undefined && comparison.test(call.expression.getText());
}

function listTexts(root: string, path: string): Text[] {
  const file = ts.createSourceFile(
    path,
    readFileSync(join(root, path), 'utf8'),
    ts.ScriptTarget.ESNext,
    true,
  );
  const texts: Text[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node) || ts.isRegularExpressionLiteral(node))
      texts.push({ node, line: file.getLineAndCharacterOfPosition(node.getStart()).line + 1 });
    node.forEachChild(visit);
  };
  visit(file);
  return texts;
}

const quote = new RegExp(`(?<![\\w./-])(?=([A-Za-z']+(?: [A-Za-z']+){${wordsInQuote - 1}})(?![\\w/-]))`, 'g');
const listQuotes = ({ node }: Text): string[] => Array.from(node.text.matchAll(quote), ([, words]) => words!);

/** @returns `path:line: words` for each text of test/live that has words of a message in src/ */
export function listQuotedMessages(root: string): string[] {
  const messages = new Set(
    globSync('src/**/*.ts', { cwd: root })
      .flatMap((path) => listTexts(root, path))
      // Regular expressions in src/ have the words of Kafka and other programs.
      .filter(({ node }) => !ts.isRegularExpressionLiteral(node))
      .flatMap(listQuotes),
  );
  return globSync('test/live/**/*.ts', { cwd: root }).flatMap((path) =>
    listTexts(root, path).flatMap((text) => {
      const words = isCompared(text.node) ? listQuotes(text).find((each) => messages.has(each)) : undefined;
      return words === undefined ? [] : [`${path}:${text.line}: ${words}`];
    }),
  );
}

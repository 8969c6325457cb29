/** Finds the places where a live test depends on the wording of a message. */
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

function listTexts(path: string, code: string): Text[] {
  const file = ts.createSourceFile(path, code, ts.ScriptTarget.ESNext, true);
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
const listQuotes = ({ node }: Text): string[] =>
  Array.from(node.text.replaceAll(/^\/|\/\w*$/g, '').matchAll(quote), ([, words]) => words!);

/**
 * @param tests and `sources` have the code of each file, by its path
 * @returns `path:line: words` for each comparison in a test that has words of a message in the sources
 */
export function listQuotedMessages(tests: Map<string, string>, sources: Map<string, string>): string[] {
  const isInMessage = (words: string): boolean =>
    sources.entries().some(
      ([path, code]) =>
        code.includes(words) &&
        // Regular expressions in src/ have the words of Kafka and other programs.
        listTexts(path, code).some(
          (text) => !ts.isRegularExpressionLiteral(text.node) && listQuotes(text).includes(words),
        ),
    );
  return [...tests].flatMap(([path, code]) =>
    listTexts(path, code).flatMap((text) => {
      const words = isCompared(text.node) ? listQuotes(text).find(isInMessage) : undefined;
      return words === undefined ? [] : [`${path}:${text.line}: ${words}`];
    }),
  );
}

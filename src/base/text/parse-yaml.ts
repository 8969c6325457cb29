/** Recognizes and parses the YAML that people keep. JSON is YAML, too. */
import type { CST, Document, LineCounter, ScalarTag } from 'yaml';
import { UsageError } from '../errors.ts';
import { yaml } from './yaml.ts';

export interface YamlDocument {
  /**
   * Lists, maps and strings. As numbers, 9223372036854775807 and the version 4.0 would lose digits. A missing
   * value is ''.
   */
  data: unknown;
  /** The line of the innermost node on the path that exists. */
  findLine(path: readonly PropertyKey[]): number;
  /** Whether aliases can refer to the node, as in `defaults: &defaults`. */
  hasAnchor(path: readonly PropertyKey[]): boolean;
}

export const lineError = (line: number, message: string) => new UsageError(`line ${line}: ${message}`);

/** A # begins a comment only after a space, and outside of quotes. */
export const withoutComments = (text: string): string =>
  text.replaceAll(/("[^"\n]*"|'[^'\n]*')|^[ \t]*#.*|(?<=\s)#.*/gm, '$1');

/** The parser needs more than a second for each megabyte. */
const maxMegabytes = 8;
/** Far more than any real file has, and far less than overflows the stack. */
const maxDepth = 100;

const codeFence = /^```\w*$/gm;

/** What a properties file does not have. */
const signsOfYaml = [
  // JSON, a template, or a list.
  /^\s*(\{|\[\s*[{\]]|- )/,
  // A nested map or list.
  /^[ \t]*[^\s=]+:[ \t]*(&\S+[ \t]*)?( #.*)?\n\s*?^([ \t]+[^\s=]+:(\s|$)|[ \t]*- )/m,
  // A block of text, a map on one line, or a value in quotes.
  /^[ \t]*[^\s=]+: +([|>][+-]?$|\{|".*"$|'.*'$)/m,
];

/** `key: value` is also valid in a properties file. If a file has only such lines, its name decides. */
export function isYaml(text: string, path = ''): boolean {
  // In a properties file, a line after a backslash belongs to a value.
  const content = withoutComments(text.replaceAll(codeFence, '')).replaceAll(/\\\r?\n/g, '');
  if (/^[\w.[\]-]+[ \t]*=/m.test(content)) return false;
  if (signsOfYaml.some((sign) => sign.test(content))) return true;
  return /\.ya?ml$/i.test(path) && /^[ \t]*[^\s=]+:(\s|$)/m.test(content);
}

/** What only Helm replaces. Prometheus has templates too, such as `{{ $labels.instance }}`. */
export const helmTemplate = /\{\{[^}]{0,500}(\.(Values|Release|Chart)\b|include ")|\{\{`/;
/** Outside of quotes, `{{` begins a template of any tool. */
const unquotedTemplate = /^[ \t]*(- +)?([^\s"']+: +)?\{[{%]/;

export const templateAdvice =
  'this is a template; render it first, for example with "helm template", and pass the output';

const resolveAs = (test: RegExp, resolve: (text: string) => string): ScalarTag => ({
  tag: `!${test.source}`,
  default: true,
  test,
  resolve,
});
const noValue = resolveAs(/^(~|null|Null|NULL)$/, () => '');
const yaml11Values = [
  resolveAs(/^(True|TRUE|yes|Yes|YES|on|On|ON)$/, () => 'true'),
  resolveAs(/^(False|FALSE|no|No|NO|off|Off|OFF)$/, () => 'false'),
  resolveAs(/^[1-9]\d*(_\d+)+$/, (text) => text.replaceAll('_', '')),
  resolveAs(/^(0[0-7]+|0x[\da-fA-F]+)$/, (text) => String(BigInt(text.replace(/^0(?!x)/, '0o')))),
  // Helm prints large numbers like this: 6.048e+08.
  resolveAs(/^\d(\.\d+)?[eE]\+\d+$/, (text) => String(Number(text))),
];

/**
 * Leaves out empty documents. No message has a value of the file, because it could be a password.
 * @param isYaml11 read values as Kubernetes and Spring do: `off` is false, and `30_000` is 30000
 * @param canBeHelmValues as in Helm, a string may contain a template, and a repeated key replaces the first
 * @throws UsageError with the line if the text is a template, is too large, or is not valid YAML
 */
export function parseYaml(
  written: string,
  { isYaml11 = false, canBeHelmValues = false } = {},
): YamlDocument[] {
  if (written.length > maxMegabytes * 1e6)
    throw new UsageError(
      `the file has more than ${maxMegabytes} MB of YAML or JSON; remove what is not needed, or for a long list of topics, pass the output of kafka-topics.sh --describe`,
    );
  // Text that is copied from a chat or a web page can have a fence around it, and no-break spaces.
  const text = written.replaceAll(codeFence, '');
  const lines = withoutComments(text).split('\n');
  const findLineWith = (test: (line: string) => boolean) => lines.findIndex(test) + 1;
  const spaceLine = findLineWith(
    (line) => /^[ -]*([\w.-]+:? *)?\u00a0/.test(line) && /^\s*(- )?[\w.-]+\s*:/.test(line),
  );
  if (spaceLine > 0) throw lineError(spaceLine, 'replace the no-break spaces with ordinary spaces');
  const lineCounter = new yaml.LineCounter();
  const lineAt = (offset = 0) => Math.max(lineCounter.linePos(offset).line, 1);
  const composer = new yaml.Composer({
    schema: 'failsafe',
    customTags: [noValue, ...(isYaml11 ? yaml11Values : [])],
    merge: true,
    uniqueKeys: !canBeHelmValues,
    logLevel: 'error',
  });
  const documents = [...composer.compose(parseTokens(text, lineCounter))];
  const problem = documents.flatMap((document) => findProblem(document, text) ?? [])[0];
  const isTemplate = (line: string) =>
    (helmTemplate.test(line) && (problem !== undefined || !canBeHelmValues)) ||
    (problem !== undefined && unquotedTemplate.test(line));
  const templateLine = findLineWith(isTemplate);
  if (templateLine > 0) throw lineError(templateLine, templateAdvice);
  if (problem !== undefined)
    throw lineError(lineAt(problem.offset), `this is not valid YAML: ${problem.reason}`);
  return documents
    .map((document): YamlDocument => {
      const findNode = (path: readonly PropertyKey[]) => [document.getIn(path, true)].find(yaml.isNode);
      const findLine = (path: readonly PropertyKey[]): number =>
        findNode(path) !== undefined || path.length === 0
          ? lineAt(findNode(path)?.range?.[0])
          : findLine(path.slice(0, -1));
      const hasAnchor = (path: readonly PropertyKey[]) => findNode(path)?.anchor !== undefined;
      return { data: toData(document, findLine([])), findLine, hasAnchor };
    })
    .filter(({ data }) => data !== '');
}

/** @throws UsageError as soon as the nesting is too deep, because all later steps are recursive */
function* parseTokens(text: string, lineCounter: LineCounter): Generator<CST.Token> {
  const parser = new yaml.Parser(lineCounter.addNewLine);
  lineCounter.addNewLine(0);
  for (const lexeme of new yaml.Lexer().lex(text)) {
    yield* parser.next(lexeme);
    if (parser.stack.length > maxDepth)
      throw lineError(
        lineCounter.linePos(parser.offset).line,
        'the lists and maps are nested too deeply; check the brackets and the indentation',
      );
  }
  yield* parser.end();
}

const needsQuotes = 'put a value that begins with a special character, such as * or !, in quotes';

function findProblem(document: Document, text: string): { offset: number; reason: string } | undefined {
  // Maven replaces @project.version@ before Spring reads the file.
  const error = document.errors.find(({ code, pos }) => code !== 'BAD_SCALAR_START' || text[pos[0]] !== '@');
  if (error !== undefined) {
    // Some messages contain a part of the text.
    const isOfValue = error.code === 'BAD_SCALAR_START' || error.code === 'TAG_RESOLVE_FAILED';
    return {
      offset: error.pos[0],
      reason: isOfValue ? needsQuotes : error.message.replace(/(: | \\).*/s, ''),
    };
  }
  const anchors = new Set<string | undefined>();
  let problem: ReturnType<typeof findProblem>;
  yaml.visit(document, {
    Node(key, node) {
      const offset = node.range?.[0] ?? 0;
      anchors.add(node.anchor);
      if ((yaml.isAlias(node) && !anchors.has(node.source)) || node.tag?.startsWith('!'))
        problem ??= { offset, reason: needsQuotes };
      if (key === 'key' && yaml.isCollection(node))
        problem ??= { offset, reason: 'a key must be a single value' };
    },
  });
  return problem;
}

function toData(document: Document, line: number): unknown {
  try {
    // Hundreds of topics can share one anchor.
    const data: unknown = document.toJS({ maxAliasCount: 100_000 });
    // A key without a colon has the value null. An alias inside its own anchor fails here.
    return JSON.parse(JSON.stringify(data, (_, value) => value ?? ''));
  } catch (error) {
    throw lineError(line, `this is not valid YAML: ${(error as Error).message.split('\n')[0]}`);
  }
}

export const isMap = (data: unknown): data is Record<string, unknown> =>
  typeof data === 'object' && data !== null && !Array.isArray(data);

/** The reference of the library: each export with its comment, and its signatures or its members. */
import { isDeepStrictEqual } from 'node:util';
import ts from 'typescript';
import { checker, getSource, listExports, readComment, resolveAlias } from './declarations.ts';
import { type Field, formatFieldTable } from './field-table.ts';
import { formatNames } from './markdown.ts';

/** Their comments point to another page or type. */
const withoutMembers = ['ExperimentInput', 'StudyInput', 'Run', 'Measured', 'FaultArguments'];

/** Types that take many members from another type, which explains them. */
const baseTypes: Record<string, string> = {
  EssentialInput: 'ExperimentInput',
  MigrationInput: 'ExperimentInput',
  RunOptions: 'ClusterOptions',
};

const compareNames = (a: ts.Symbol, b: ts.Symbol): number => a.name.localeCompare(b.name, 'en');

const formatParameters = ({ parameters }: ts.SignatureDeclaration): string =>
  `(${parameters.map((each) => each.getText()).join(', ')})`;

function formatType(member: ts.Symbol, node: ts.Declaration): string {
  if (ts.isMethodSignature(node)) return `${formatParameters(node)} => ${node.type!.getText()}`;
  const type = checker.getTypeOfSymbol(member);
  const text = checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
  const short = member.flags & ts.SymbolFlags.Optional ? text.replaceAll(' | undefined', '') : text;
  if (short.length <= 100 && short !== 'any') return short;
  if (ts.isPropertySignature(node)) return node.type!.getText();
  return checker.isArrayType(type) ? 'object[]' : 'object';
}

/** Finds the default of a schema such as `z.int().default(3)`. */
function findDefault(node: ts.Node): string | undefined {
  if (ts.isPropertyAssignment(node)) return findDefault(node.initializer);
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return undefined;
  if (node.expression.name.text !== 'default') return findDefault(node.expression.expression);
  const type = checker.getTypeAtLocation(node.arguments[0]!);
  return type.isLiteral() ? String(type.value) : node.arguments[0]!.getText();
}

function describeMember(member: ts.Symbol): Field {
  const node = member.declarations![0]!;
  return {
    name: member.flags & ts.SymbolFlags.Optional ? `${member.name}?` : member.name,
    type: `\`${formatType(member, node)}\``,
    meaning: readComment(member),
    defaultValue: findDefault(node),
  };
}

function describeMembers(symbol: ts.Symbol): string {
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  if (type.isUnion()) return '';
  // Of an interface, only its own members and those of features: its comment explains what it inherits.
  const isAdded = ({ declarations }: ts.Symbol): boolean =>
    declarations?.[0]?.getSourceFile().fileName.includes('/features/') ?? false;
  const members = type
    .getProperties()
    .filter((each) => isAdded(each) || (symbol.members?.has(each.escapedName) ?? true));
  const fields = members.toSorted(compareNames).map(describeMember);
  const base = listExports('index').find(({ name }) => name === baseTypes[symbol.name]);
  if (base === undefined) return formatFieldTable(fields);
  const ofBase = checker.getDeclaredTypeOfSymbol(resolveAlias(base)).getProperties().map(describeMember);
  const { own = [], shared = [] } = Object.groupBy(fields, (field) =>
    ofBase.some((each) => isDeepStrictEqual(each, field)) ? 'shared' : 'own',
  );
  const link = `[\`${base.name}\`](#${base.name.toLowerCase()})`;
  return `${formatFieldTable(own)}\n\nAs in ${link}: ${formatNames(shared.map(({ name }) => name))}.`;
}

function describeExport(exported: ts.Symbol): string[] {
  const { name } = exported;
  const symbol = resolveAlias(exported);
  const comment = readComment(exported) || readComment(symbol);
  if (comment === '') throw new Error(`the export ${name} has no comment for the reference; add one`);
  const signatures = (symbol.declarations ?? [])
    .filter(ts.isFunctionDeclaration)
    .filter(({ body }, _, overloads) => overloads.length === 1 || body === undefined)
    .map((node) => `    ${name}${formatParameters(node)}${node.type ? `: ${node.type.getText()}` : ''}`);
  const members = isType(exported) && !withoutMembers.includes(name) ? describeMembers(symbol) : '';
  return [`### \`${name}\``, signatures.join('\n'), comment, members];
}

const isType = (exported: ts.Symbol): boolean => (resolveAlias(exported).flags & ts.SymbolFlags.Type) !== 0;

export function describeLibrary(): string[] {
  const all = listExports('index').toSorted(compareNames);
  const { statements } = getSource('vitest').statements.find(ts.isModuleDeclaration)!.body as ts.ModuleBlock;
  const matchers = checker.getSymbolAtLocation(statements.find(ts.isInterfaceDeclaration)!.name)!;
  return [
    '## Functions and constants',
    ...all.filter((each) => !isType(each)).flatMap(describeExport),
    '## `kafka-chaos/vitest`',
    ...listExports('vitest').flatMap(describeExport),
    '### Matchers',
    describeMembers(matchers),
    '## Types',
    ...all.filter(isType).flatMap(describeExport),
  ];
}

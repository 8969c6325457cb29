/** Files that describe a setup in a way that only their own tool can interpret. */
import { UsageError } from '../errors.ts';

interface SourceText {
  text: string;
  path: string;
}

const terraformBlock = /^((resource|data|provider|module|variable)( +"[^"\n]+"){1,2}|terraform|locals) *\{/m;
const helmKey = /^(replicaCount|nameOverride|fullnameOverride|global|image|kraft|extraConfig|provisioning):/m;
/** As in the classes of Confluent's client, in appsettings.json or in an INI file. */
const dotNetKey = /(^|["{\s])(BootstrapServers|SecurityProtocol|EnableIdempotence|GroupId|Acks)"?[ \t]*[:=]/m;

export const isTerraform = (text: string): boolean => terraformBlock.test(text);

/** A chart can give its values any names, so the name of the file counts too. */
const isHelmValues = ({ text, path }: SourceText): boolean =>
  !/^(apiVersion|spring[\w.-]*):|^- /m.test(text) &&
  (helmKey.test(text) || /values[^\\/]*\.ya?ml$/i.test(path));

export const terraformFile = 'this is a Terraform file, which kafka-chaos cannot evaluate';

function describeOtherFormat(file: SourceText, readsDeployments: boolean): string | undefined {
  if (isTerraform(file.text)) return terraformFile;
  if (!readsDeployments && /^services:/m.test(file.text)) return 'this is a Compose file';
  if (!readsDeployments && isHelmValues(file))
    return 'these are Helm values, which only their chart can interpret';
  return dotNetKey.test(file.text)
    ? "these are .NET settings, with names such as BootstrapServers in place of Kafka's bootstrap.servers"
    : undefined;
}

/**
 * Replaces the error of a parser that has failed on such a file. The parser gets its try first, because
 * some of these files embed properties.
 * @param wanted what the user should pass instead
 * @param readsDeployments the parser knows Compose files and Helm values, so its own errors about them stay
 */
export function explainOtherFormatInErrors<T>(
  file: SourceText,
  wanted: string,
  parse: () => T,
  { readsDeployments = false } = {},
): T {
  try {
    return parse();
  } catch (error) {
    const format = error instanceof UsageError ? describeOtherFormat(file, readsDeployments) : undefined;
    throw format === undefined ? error : new UsageError(`${format}; pass ${wanted}`);
  }
}

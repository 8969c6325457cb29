import { UsageError } from '../errors.ts';

const terraformBlock = /^((resource|data|provider|module|variable)( +"[^"\n]+"){1,2}|terraform|locals) *\{/m;

/**
 * Replaces the error of a parser that has failed on Terraform's language. Some such files can be read,
 * because they embed properties.
 * @param wanted what the user should pass instead
 */
export function explainTerraformInErrors<T>(text: string, wanted: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof UsageError && isTerraform(text))) throw error;
    throw new UsageError(explainTerraform(wanted));
  }
}

export const isTerraform = (text: string): boolean => terraformBlock.test(text);

export const explainTerraform = (wanted: string): string =>
  `this is a Terraform file, which kafka-chaos cannot evaluate; pass ${wanted}`;

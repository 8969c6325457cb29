/**
 * Removes secrets and escape codes from text. Mask a text before it is wrapped or shortened, which can split
 * a secret.
 */
import { formatCommand } from '../format-command.ts';
import type { Say } from '../say.ts';
import { keepOnlyColours, removeControls } from '../text/controls.ts';
import { replaceSecretForms } from './forms.ts';
import { maskKnownSecrets } from './known-secrets.ts';
import { placeholder } from './names.ts';

const hideSecrets = (text: string): string => replaceSecretForms(maskKnownSecrets(text), () => placeholder);

export const maskText = (text: string): string => hideSecrets(removeControls(text));

export function maskLines(say: Say): Say {
  return (line) => say(hideSecrets(keepOnlyColours(line)));
}

/** A command line for a POSIX shell. Placeholders are quoted, or they would match file names. */
export function maskCommand(words: readonly string[]): string {
  return maskText(formatCommand(words.map(maskKnownSecrets))).replaceAll(
    /(?:'[^']*'|\\'|[^\s'])+/g,
    (word) => (word.includes("'") ? word : formatCommand([word])),
  );
}

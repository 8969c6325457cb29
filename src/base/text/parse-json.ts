/** @returns undefined for invalid JSON, without the parser's error, which would quote the text */
export function parseJsonIfValid(text: string) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

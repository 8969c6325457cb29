/** Text of others must not move the cursor, or set the title or the clipboard of a terminal. */

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters to remove
const controls = /(?:\x1b\[|\x9b)[\d;?]*[A-Za-z]|\x1b\][^\p{Cc}]{0,500}(?:\x07|\x1b\\)|(?!\s)\p{Cc}/gu;

/** Removes the colours and other commands for a terminal. Tabs and line breaks stay. */
export const removeControls = (text: string): string => text.replaceAll(controls, '');

/** Like `removeControls`, for a line that kafka-chaos has styled itself. */
export const keepOnlyColours = (text: string): string =>
  text.replaceAll(controls, (code) => (/^.\[(?:1|2|22|3\d)m$/.test(code) ? code : ''));

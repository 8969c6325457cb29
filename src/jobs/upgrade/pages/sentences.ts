/** The name of a setting, a node or a program keeps its case. */
const firstLetter = /^(?!kafka)[a-z](?=[a-z-]*[:;,]? )/;

/** Gives a clause its capital letter and its full stop. */
export const endSentence = (clause: string): string =>
  `${clause.replace(firstLetter, (letter) => letter.toUpperCase()).replace(/\.$/, '')}.`;

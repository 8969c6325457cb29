/** The arguments of the command that `recommend` prints to test its advice. */
export const readProofCommand = (printed: string) =>
  /run (?!chaos)[\w -]+ --mode .*/.exec(printed.replaceAll(/ \\\n +/g, ' '))![0].split(' ');

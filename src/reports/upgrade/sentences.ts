/**
 * Turns the phrases of a decision into whole sentences. A decision stores short phrases, which JUnit and
 * `watch` use too. Stored results have only these words, so phrases are recognized by them. Most phrases are
 * clauses already, and only get their capital letter and their full stop.
 */

const clauses: readonly [phrase: RegExp, clause: string][] = [
  [/^no acknowledged record lost \(test topic\)/, 'the test topic lost no acknowledged record'],
  [/^no acknowledged record lost/, 'no acknowledged record was lost'],
  [/(?<=^|, and )administration unavailable/g, 'admin requests unavailable'],
  [/(?<=^|, and )new clients unavailable/g, 'new clients could not connect'],
  [
    /(?<=^|, and )(writes|reads|writes of the load|admin requests|your topics) (?=(never |still )?unavailable(?!:)|always)/g,
    '$1 were ',
  ],
  [/(?<=^|, and )service without output for/g, 'your service had no output for'],
  [/(?<=^|, and )service output delayed for/g, 'the output of your service was delayed for'],
  [/^(?=\S+ (could not write|group waited))/, 'the '],
  [/(?<=^the \S+) (?=could not write)/, ' producer '],
  [/^service: exactly once in this run: ([\d,]+ inputs?)/, 'your service processed $1 exactly once'],
  [/^service: at least once: /, 'your service lost no input, but '],
  [/^service: (?=lost |went back )/, 'your service '],
  [/^service: /, 'the check of your service had this result: '],
  [/^(1 [\w ]+?) (lost|never delivered|skipped by|out of order|(found )?in the log)\b/, '$1 was $2'],
  [
    /^((?!1 )[\d,]+ [\w ]+?) (lost|never delivered|skipped by|out of order|(found )?in the log)\b/,
    '$1 were $2',
  ],
  [/^([\d,]+ offsets?) with different/, '$1 had different'],
  [/^([^\s,]+): only 1 replica/, 'topic $1 has only 1 replica'],
  [/^(.+): only 1 replica, so it is/, 'the topics $1 have only 1 replica, so each is'],
  [/^(.+): writes require/, 'writes to $1 require'],
  [/^(.+): no writes for/, 'writes to $1 were unavailable for'],
  [/^(?=phase \S+ |rollback )/, 'the '],
  [/^skipped: /, 'these steps were skipped: '],
  [/^features not upgraded/, 'the features were not upgraded'],
  [/^replicas out of sync/, 'replicas were out of sync'],
  [/^cluster not healthy/, 'the cluster was not healthy'],
  [/^changed: /, 'the metadata of the cluster changed: '],
  [/^could not check/, 'kafka-chaos could not check'],
  [/^worse after the upgrade: /, 'a fault experiment was worse after the upgrade: '],
  [/^slower at /, 'the cluster became slower at '],
  [/^at (\S+ \S*\/s), /, 'the cluster was not clearly slower at $1: '],
  [/^interrupted( during this run)?/, 'the rehearsal was interrupted'],
  [/^accepted: /, 'your project file accepts an exception: '],
];

/** The name of a setting, a node or a program keeps its case. */
const firstLetter = /^(?!kafka)[a-z](?=[a-z-]*[:;,]? )/;

export const endSentence = (clause: string): string =>
  `${clause.replace(firstLetter, (letter) => letter.toUpperCase()).replace(/\.$/, '')}.`;

export const toSentence = (phrase: string): string =>
  endSentence(clauses.reduce((text, [pattern, clause]) => text.replace(pattern, clause), phrase));

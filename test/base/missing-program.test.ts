import { expect, test } from 'vitest';
import { explainMissingProgram } from '../../src/base/missing-program.ts';
import { relocateCommand } from '../../src/session/project/paths.ts';
import { createFolder } from '../jobs/init/folder.ts';

const explain = (command: string) =>
  explainMissingProgram(relocateCommand(command, createFolder({ 'shop.js': '', 'bin/java': '' })));

test.each([
  ['no-such-program --port 80', /^no-such-program is not on the PATH/],
  ['PORT=80 exec ./shop >log 2>&1', /\/shop does not exist; build it first/],
  ['.venv/bin/python shop.py && true', /\.venv\/bin\/python does not exist/],
  ['bin/java -Xmx1g -jar target/shop.jar', /target\/shop\.jar does not exist/],
  ['node dist/shop.js', /dist\/shop\.js does not exist/],
])('%s cannot start', (command, cause) => {
  expect(explain(command)).toMatch(cause);
});

test.each([
  'node shop.js missing.js',
  'bin/java -jar target/*.jar',
  'true && ./built',
  './missing || node shop.js',
  './missing; node shop.js',
  './missing & node shop.js',
  './missing\nnode shop.js',
  'PATH=bin:$PATH shop',
  'OPTIONS="-a b" node shop.js',
  '. ./env && shop',
  'cd bin && ./java',
  'export A=1 && shop',
  '$HOME/shop',
  '~/shop',
  './my\\ shop',
  '2>log node shop.js',
  'shop () { true; }; shop',
])('%j is left to the shell', (command) => {
  expect(explain(command)).toBeUndefined();
});

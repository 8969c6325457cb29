import { expect, test } from 'vitest';
import { commands } from '../../../src/entry/extensions.ts';
import {
  describeServiceLoad,
  loadServiceRecord,
  requestProject,
  type Service,
} from '../../../src/features/service/run/experiment/service.ts';
import { describeSteps } from '../../../src/features/service/run/experiment/service-commands.ts';
import { readServiceFlags } from '../../../src/features/service/run/session/flags.ts';
import { readProjectFile } from '../../../src/session/project/read-file.ts';
import { enterProject } from './in-project.ts';

function readService(lines: string): Service {
  enterProject({ 'shop/chaos.yaml': `compose: c.yaml\nservice: worker\n${lines}` });
  const { entries } = readProjectFile('shop/chaos.yaml', commands);
  return readServiceFlags(Object.fromEntries(entries.map(({ name, value }) => [name, value])))(undefined)
    .service!;
}

test('each command runs in its service, or in the folder of the project file', () => {
  const service = readService(`store: db
after-start:
  - tools: ./migrate
  - TOKEN=$(curl http://login/token)
input-command: 'api: ./order {id}'
output-command: { localhost: curl http://views:8080/orders }`);
  expect(describeSteps(service)).toEqual([
    'after the start, run in tools: ./migrate',
    'after the start, run on this machine: TOKEN=$(cd ./shop; curl http://login/token)',
  ]);
  expect(describeServiceLoad(service)).toContain('run the input command 5 times per second');
  expect(requestProject(service)).toMatchObject({
    store: 'db',
    alsoNeeded: ['tools', 'api'],
    urls: ['http://login', 'http://views:8080'],
  });
});

test.each([
  ['input: a\nafter-start: curl localhost:8083/connectors', 'as in http://connect:8083'],
  ['input: a\nafter-start: docker compose exec db psql', 'write "SERVICE: command"'],
  ['input: a\nafter-start: kafka-topics --bootstrap-server=localhost:9092', 'localhost:9092 would reach'],
  ['input: a\nafter-start: curl http://api.localhost/seed', 'api.localhost would reach'],
  ['input-command: curl http://api/{id}', 'add --fail'],
  [
    'input: a\nafter-start: curl -f http://connect:8083 && psql -f seed.sql',
    'psql on this machine would reach your own',
  ],
  ['input-command: ./order {id}', 'requires the service in which it runs'],
  ['input-command: { db: ./order }', 'must contain {id}'],
  ['input: a\nreturned-id: id', 'requires a URL'],
  ["input: a\nrecord-key: '{id:int}'", 'must be {key:long}'],
  [`input: http://api/?t=\${UNSET_TOKEN}`, 'UNSET_TOKEN, which is not set'],
])('%j is refused', async (lines, reason) => {
  await expect(async () => loadServiceRecord(readService(`output: b\n${lines}`))).rejects.toThrow(reason);
});

/** The real Compose reads each project, and validates its copy. No container starts. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { maskText } from '../../../src/base/secrets/mask-text.ts';
import { checkProject, planProject } from '../../../src/features/service/compose/plan.ts';
import { createFolder } from '../../jobs/init/folder.ts';
import { addToPath, findCompose } from '../find-compose.ts';

const compose = await findCompose();
if ('missing' in compose) throw new Error(compose.missing);
process.env.PATH = addToPath(compose.command);

const { signal } = new AbortController();
const bus = 'bus: { image: apache/kafka }';
const app = 'app: { image: app }';
const list = (...services: string[]): string => `services: { ${services.join(', ')} }\n`;
const createProject = (...services: string[]): string =>
  createFolder({ 'compose.yaml': list(bus, ...services) });

async function plan(file: string | string[], service = 'app') {
  await checkProject({ file, service, urls: [] }, signal);
  return (await planProject({ file, service, urls: [] }, signal)).model;
}

test.each([
  [['sub/a.yaml', 'b.yaml'], {}],
  [['sub/a.yaml'], { 'sub/.env': 'COMPOSE_FILE=a.yaml:../b.yaml' }],
  [['.'], { '.env': 'COMPOSE_FILE=sub/a.yaml:b.yaml\nBUS=kafka', 'b.yaml': list('bus: { image: $BUS }') }],
  [['.'], { 'compose.yml': list(app), 'compose.override.yml': list(bus) }],
  [['c.yaml'], { 'c.yaml': list(app, bus), '.env': 'COMPOSE_FILE=b.yaml' }],
])('%j is the whole project with %j', async (paths, files) => {
  const folder = createFolder({ 'sub/a.yaml': list(app), 'b.yaml': list(bus), ...files });
  expect(Object.keys((await plan(paths.map((path) => join(folder, path)))).services)).toEqual(['app']);
});

test('profiles may exclude each other, and lack their files', async () => {
  const folder = createProject(
    'app: { image: a, container_name: one, profiles: [plain] }',
    'traced: { image: a, container_name: one, profiles: [trace] }',
    'export: { image: a, env_file: absent.env, profiles: [live] }',
  );
  expect(Object.keys((await plan(folder)).services)).toEqual(['app']);
  await expect(plan(folder, 'export')).rejects.toThrow('absent.env');
});

test.each([
  [
    'build: { context: ., ssh: [git=/key], args: { A: "1e999" } }',
    { build: { ssh: ['git=/key'], args: { A: '1e999' } } },
  ],
  ['ulimits: { core: 0 }', { ulimits: { core: { soft: 0, hard: 0 } } }],
  ['network_mode: "service:bus", command: "ask localhost:9092"', { command: ['ask', 'bus:9092'] }],
])('the copy is valid with %s', async (fields, expected) => {
  expect((await plan(createProject(`app: { image: a, ${fields} }`))).services.app).toMatchObject(expected);
});

test('a secret comes from the .env beside the file, and is masked', async () => {
  const folder = createFolder({
    'compose.yaml': `${list(bus, 'app: { image: a, secrets: [pin] }')}secrets: { pin: { environment: PIN } }`,
    '.env': 'END=from-beside\nPIN=planted-$END',
  });
  expect((await plan(join(folder, 'compose.yaml')))['x-variables']).toEqual({ PIN: 'planted-from-beside' });
  expect(maskText('planted-from-beside')).toBe('***');
});

test.each([
  'volumes: ["/:/machine:ro"]',
  'privileged: true',
  'networks: { default: { ipv4_address: 192.0.2.1 } }',
])('both printed remedies work for %s', async (fields) => {
  const folder = createProject('app: { image: a, depends_on: [aide] }', `aide: { image: a, ${fields} }`);
  const remedies = (await plan(folder).then(String, String)).match(/services: [^"]+/g)!;
  const started: string[] = [];
  for (const [index, remedy] of remedies.entries()) {
    const file = join(folder, `${index}.yaml`);
    writeFileSync(file, remedy);
    started.push(Object.keys((await plan([folder, file])).services).join());
  }
  expect(started).toEqual(['aide,app', 'app']);
});

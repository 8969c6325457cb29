import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createFolder, readFolder } from '../../jobs/init/folder.ts';
import { resultsFolder } from '../program.ts';
import { copyShop, expectExit } from './shop.ts';

test('a new instance has the inline files, hooks and shared folders of the first', async () => {
  // They came with Compose 2.30.
  const hasHooks = process.env.KAFKA_CHAOS_TEST_COMPOSE !== '2';
  const hooks = ['post_start', 'pre_stop'].map(
    (kind) => `${kind}: [{ command: "sh -c 'echo ${kind} >/proc/1/fd/1'" }]`,
  );
  const code = createFolder({ notes: '' });
  const second = `
configs: { greeting: { content: hello } }
secrets: { pin: { environment: PIN } }
services:
  unlisted: { image: a, pid: host }
  prepare:
    extends: { file: compose.yaml, service: worker }
    restart: "no"
    network_mode: service:kafka
    command: bash -ec 'true </dev/tcp/localhost/9092; printf shared >/made/a; printf copied >/code/b'
    volumes: ["./made:/made", "${code}:/code"]
  worker:
    command: sh -c 'echo "found $$(cat /greeting /made/a /code/b) $$(wc -c </run/secrets/pin)"; exec python3 worker.py'
    configs: [greeting]
    secrets: [pin]
    volumes: ["./made:/made", "${code}:/code", /code/modules]
    depends_on: { prepare: { condition: service_completed_successfully } }
    ${hasHooks ? hooks.join('\n    ') : ''}`;
  const shop = await copyShop(
    ['second.yaml', '', second.replaceAll('$', '$$$$')],
    ['.env', '', 'PIN=nine-long'],
  );
  const out = resultsFolder();
  const project = ['--compose', 'compose.yaml', '--compose', 'second.yaml', '--compose-up', 'worker'];
  const running = shop.chaos('run', 'service-is-deployed', ...project, '--no-retry', '--out', out);
  const printed = (await expectExit(running, 0)) + (await running.ended).stderr;
  expect(printed).toContain('unlisted');

  const log = readFileSync(globSync(`${out}/**/service-worker.log`)[0]!, 'utf8');
  const starts = log.match(/found \w* \d*$/gm)!;
  expect(starts.length).toBeGreaterThan(1);
  expect(new Set(starts)).toEqual(new Set(['found hellosharedcopied 9']));
  expect(readFolder(code)).toEqual({ notes: '' });
  if (!hasHooks) return;
  expect(log.match(/post_start/g)).toHaveLength(starts.length);
  expect(log).toContain('pre_stop');
});

import { expect, test } from 'vitest';
import {
  listOwnVolumes,
  nameFolderVolume,
  replaceOwnVolumes,
} from '../../../../src/features/service/compose/isolate.ts';

const mount = (source: string, more = {}) => ({ type: 'volume', source, target: `/${source}`, ...more });
const kept = [
  mount('uploads'),
  mount('certificates', { read_only: true }),
  mount(nameFolderVolume('/home/team/src')),
  mount('settings.json', { type: 'bind' }),
];
const copy = {
  services: { app: { volumes: [mount('state'), ...kept] }, web: { volumes: [mount('uploads')] } },
};

test('the local disk of a service has no shared volume, no source code and no configuration', () => {
  expect(listOwnVolumes(copy, 'app')).toEqual(['state']);
});

test('a further instance gets an anonymous volume in its place', () => {
  expect(replaceOwnVolumes(copy, 'app').services.app.volumes).toEqual([
    { type: 'volume', target: '/state' },
    ...kept,
  ]);
});

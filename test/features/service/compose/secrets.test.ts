import { join } from 'node:path';
import { expect, test } from 'vitest';
import { maskText } from '../../../../src/base/secrets/mask-text.ts';
import {
  rememberEnvFiles,
  rememberProjectSecrets,
} from '../../../../src/features/service/compose/secrets.ts';
import { createFolder } from '../../../jobs/init/folder.ts';

test('the secrets of a project are masked wherever they appear', () => {
  const folder = createFolder({
    '.env': '\ufeffAPI_TOKEN="in0envFile"\r\nLICENSE=in0variable # for a year\r\n',
    key: 'in0secretFile\n',
    'app.yml': 'db:\n  password: in0mountedFile\n',
  });
  const db = {
    environment: {
      DB_PASSWORD: 'with$$Dollar0',
      NEO4J_AUTH: 'neo4j/in0login',
      KAFKA_TOPIC_AUTH: 'password-resets',
      SECRET_KEY_BASE: 'in0rails',
      URL: 'postgres://shop:in0address@db/shop',
      ADMIN_PASSWORD: 'order-archive',
      PASSWORD_RESET_TOPIC: 'password-resets',
      KAFKA_TOPIC_PASSWORD_RESET: 'password-resets',
      PASSWORD_RESET_GROUP_ID: 'password-resets',
    },
    build: { args: { NPM_TOKEN: 'in0build' } },
    command: ['redis-server', '--requirepass', 'in0command'],
    healthcheck: { test: ['CMD-SHELL', 'mysqladmin ping -pin0check'] },
    volumes: [{ type: 'bind', source: join(folder, 'app.yml'), target: '/app.yml' }],
  };
  rememberProjectSecrets(
    {
      services: { db, 'order-archive': {} },
      secrets: { key: { file: join(folder, 'key') }, license: { environment: 'LICENSE' } },
      configs: { app: { content: 'db.password=in0config\n' } },
    },
    rememberEnvFiles(folder),
  );
  const places =
    'envFile variable secretFile mountedFile login rails address build command check config'.split(' ');
  const secrets = ['with$Dollar0', ...places.map((place) => `in0${place}`)];
  expect(secrets.map(maskText)).toEqual(secrets.map(() => '***'));
  expect(maskText('order-archive reads password-resets')).toBe('order-archive reads password-resets');
});

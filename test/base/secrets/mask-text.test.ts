import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { rememberNamedSecrets, rememberSecretsIn } from '../../../src/base/secrets/known-secrets.ts';
import { maskCommand, maskText } from '../../../src/base/secrets/mask-text.ts';

test.each([
  './roll.sh --password § --port 80',
  './roll.sh --db-pass=§',
  './roll.sh -p § --port 80',
  'mkdir -p out && roll -u me -p=§',
  'ssh -p 22 kafka1 ./roll.sh -p §',
  'keytool -storepass § -list',
  'PGPASSWORD=§ SSHPASS=§ MYSQL_PWD=§ STRIPE_KEY=§ ./roll.sh',
  'ansible-playbook -e ansible_become_pass=§ roll.yml',
  'java -Dssl.key.password=§ -jar app.jar',
  'sshpass -p § ssh -p 22 kafka1',
  'docker login -u me -p § registry.invalid',
  'mysql -P 3306 -p§ shop',
  'helm upgrade --set sasl.client.passwords=§ --set sasl.client.passwords[0]=§',
  'openssl pkcs12 -passin pass:§ -passout pass:§',
  'echo § | sudo -S systemctl restart kafka',
  'echo § | docker login -u me --password-stdin',
  'redis-cli -a § ping',
  "./app --dsn 'me:§@tcp(db.invalid:3306)/shop?tls=true'",
  'A=me:§@unix(/run/db.sock)/shop B=me:§@/shop C=me:§@db.invalid:5432/shop ./app',
  'sqlplus me/§@host',
  './app --db=me/§@//db.invalid:1521/shop "me/§@192.0.2.1" me/§@$DB',
  'java -Durl=jdbc:oracle:thin:me/§@db.invalid:1521:shop',
  'curl -fsSu admin:§ http://a.invalid',
  'curl --user "admin:§" http://a.invalid',
  "curl -H 'Authorization: Bearer §' -H 'X-Api-Key: §' http://a.invalid",
  'sent Authorization: Basic §',
  'http://me:§@a.invalid/?access_token=§&sig=§&page=1',
  'https://§@a.invalid/repo.git',
  '--set producer:vendor.unlock=§ --set producer:linger.ms=5',
  'all brokers: vendor.unlock is §, was §; topic a: retention.ms is 1, was 2',
  '\tssl.key.password = §',
  'DB_PASSWORD_PROD=§ SECRET_KEY_BASE=§ API_TOKEN_V2=§ STRIPE_KEY_LIVE=§ PASSWORD2=§ PAT_GITHUB=§ ./app',
  'API_KEY_SENDGRID=§ TOKEN_SMS=§ DB_PASSWORD_USER=§ API_TOKENS=§ ./app',
  './app --password-prod § --token-v2=§ -DdbPasswordProd=§',
  'config {User:me Password:§}',
  'config &{Token:§ Db:{ApiKeyLive:§}} map[password:§ user:me]',
  '{"msg":"loaded {Password:§}"}',
  '<login><password>§</password></login>',
])('masks %s', (form) => {
  const masked = form.replaceAll('§', '***');
  for (const secret of ['kafka', 'Zx9-q_7']) expect(maskText(form.replaceAll('§', secret))).toBe(masked);
  expect(maskText(masked)).toBe(masked);
});

test.each([
  ['{"password": "a b", "user": "me"}', '{"password": ***, "user": "me"}'],
  ['required password="a\\"b" user_shop="c";', 'required password=*** user_shop=***;'],
  ['sasl:\n  password: Zx9,q_7\n  user: me', 'sasl:\n  password: ***\n  user: me'],
  ['-e "{db_password: Zx9-q_7, user: me}"', '-e "{db_password: ***, user: me}"'],
  ['https://chat.invalid/hooks/opensesame done', 'https://chat.invalid/hooks/*** done'],
  ['https://a.invalid/ping/0b7e4c1a-52d3-4f6e-9a88-3c1d2e4f5a6b/fail', 'https://a.invalid/ping/***/fail'],
  ['https://a.invalid/bot1234:Qm7-xT2_vLp9Rw4-Zk8sN/send?chat=7', 'https://a.invalid/***/send?chat=7'],
  [
    'http://a.invalid:8080/v1/4f9a0c7e1b3d5a68?code=Qm7xT2vLp9Rw4Zk8==',
    'http://a.invalid:8080/v1/***?code=***',
  ],
  ['me:p@s/s:1@tcp(db)/shop', 'me:***@tcp(db)/shop'],
  ['sqlplus me/"p@s/s"@db', 'sqlplus me/***@db'],
  ['{"tokenV2" : "a", "pin_code":123456}', '{"tokenV2" : ***, "pin_code":***}'],
  ['{:password=>"a b", "token" => "c"}', '{:password=>***, "token" => ***}'],
  ['INFO login with password: hunter2 as me', 'INFO login with password: *** as me'],
  ['db:\n  API_TOKEN_V2: opensesame', 'db:\n  API_TOKEN_V2: ***'],
  ["{Password:it's mine Port:5432}", '{Password:*** Port:5432}'],
  ['{Password:1234 Port:5432}', '{Password:*** Port:5432}'],
  ['amqp://me:p@ss@a.invalid/', 'amqp://me:***@a.invalid/'],
  ["sh -c 'roll --token '\\''a b'\\'' now'", "sh -c 'roll --token *** now'"],
])('masks all of the secret in %s', (text, masked) => {
  expect(maskText(text)).toBe(masked);
});

test.each([
  'ssh -p 22 me@kafka1 mkdir -p /data',
  'docker compose -p shop run -u 1000:1000 -p 80:80 app python -u app.py',
  './roll.sh -p 9092 -p 127.0.0.1:80:80 -p ./a -p client.properties -p "$PROFILE" -p -v',
  'mkdir -p out; cp -p a b; kubectl patch pod a -p {}; docker-compose -f a.yaml -p shop up',
  'https://issues.invalid/browse/KAFKA-16583 http://a.invalid/pods/my-cluster-kafka-0/log /data/4f9a0c7e1b3d5a68',
  'ansible-playbook --ask-become-pass roll.yml --bypass cache',
  'app --password-file /run/a --token "$TOKEN" --secret $(cat a) --password --verbose',
  'PWD=/home/me ssl.client.auth=required delegation.token.max.lifetime.ms=5',
  'http://a.invalid:8080/users/me@example.org',
  'topic reset-token: cleanup.policy is compact, was delete',
  'ssl.key.password: the password is wrong',
  'topic reset-password: deleted',
  'docker run shop/app@sha256:0a1b app:1.2@sha256:0a1b',
  'npx @shop/app@beta shop/app@1.2.3 actions/checkout@v4 example.org/app@latest node_modules/@shop/app',
  'User:alice@example.org principal="kafka/broker-1.invalid@EXAMPLE.ORG" --out results/java@b',
  'sqlplus me/$PASSWORD@db',
  'controller.quorum.voters=1@node-1:9093,2@node-2:9093',
  'Processing ruok [main:QuorumPeer@1234]',
  'RequestHeader(apiKey=PRODUCE, apiVersion=2) {api_key=3,api_version=9} partition_key=eu',
  'key.serializer=a.B KAFKA_KEY_DESERIALIZER=a.B password.encoder.iterations=4096 tokenTimeoutMs=5',
  '-Djava.security.auth.login.config=/etc/jaas.conf SSH_AUTH_SOCK=/run/a TLS_KEY_STORE=/a.p12 AWS_ACCESS_KEY_ID=a',
  'sasl.oauthbearer.assertion.claim.aud=shop basic.auth.credentials.source=USER_INFO',
  'listener.security.protocol.map=OAUTH:SASL_SSL,TOKEN:PLAINTEXT listeners=TOKEN://auth-1:9092,auth:9093',
  `authProvider.1=org.apache.A quorum.auth.learner.saslLoginContext=Quorum password: \${DB_PASSWORD:}`,
  'docker run shop/token-service:latest passed=3 author:me',
  'TopicAuthorizationException: [orders2] TOPIC_AUTHORIZATION_FAILED=3',
  'topic password-resets: 12 records are missing; auth-service: broker-1 is away',
  '{"order_key":"{uuid}","token":"{id}"}',
  'use the form broker:key=value, such as broker:num.io.threads=16',
])('keeps %s', (text) => {
  expect(maskText(text)).toBe(text);
});

test('finds the values of variables anywhere, unless they are ordinary words', () => {
  rememberNamedSecrets({ A_TOKEN: 'Qq7/zz+1', B_PASSWORD: 'kafka', C_SECRET: '1', PWD: '/home/me/project' });
  expect(maskText('Qq7/zz+1 Qq7%2Fzz%2B1 kafka 1 /home/me/project')).toBe('*** *** kafka 1 /home/me/project');
});

test('finds the value of a variable wherever the telling word is in its name', () => {
  const names = ['DB_PASSWORD_PROD', 'SECRET_KEY_BASE', 'API_TOKEN_V2', 'TOKEN_FOR_CI', 'dbPasswordProd'];
  const variables = Object.fromEntries(names.map((name, i) => [name, `Inner${i}Word`]));
  rememberNamedSecrets({ ...variables, TOPIC_PASSWORD_RESET: 'password-resets' });
  expect(maskText(`${Object.values(variables)} password-resets`)).toBe('***,***,***,***,*** password-resets');
});

test('keeps the values of variables that only look secret', () => {
  const variables = {
    CACHE_KEY: 'kill-leader-nightly',
    SSH_KEY: import.meta.filename,
    KAFKA_AUTH: 'SCRAM-SHA-512',
  };
  rememberNamedSecrets({ ...variables, AWS_SECRET_ACCESS_KEY: '/Zx9/q7Base64' });
  const text = Object.values(variables).join(' ');
  expect(maskText(`${text} /Zx9/q7Base64`)).toBe(`${text} ***`);
});

test('finds a password from a list of settings when a program repeats it', () => {
  rememberSecretsIn("kafka-configs.sh --add-config 'SCRAM-SHA-512=[password=Scram7x]'");
  rememberSecretsIn('helm upgrade --set auth.password=Helm7xy,replicas=3');
  expect(maskText('refused Scram7x and Helm7xy')).toBe('refused *** and ***');
});

test('a shell reads a masked command as the same words, whatever the secret contains', async () => {
  const secrets = fc.string({ unit: fc.constantFrom(...' \'"\\$&;|*=@:a1') }).map((text) => `x${text}`);
  const toWords = (secret: string): string[] => [
    ...['sshpass', '-p', secret, 'curl', '-u', `me:${secret}`, '--password', secret],
    ...[`--token=${secret}`, `producer:vendor.unlock=${secret}`, 'a b'],
  ];
  const commands = (await fc.sample(secrets, { numRuns: 200 })).map((secret) => maskCommand(toWords(secret)));
  const script = commands.map((command) => `printf '%s\\n' ${command}; echo`).join('\n');
  const printed = execFileSync('sh', ['-ec', script], { encoding: 'utf8' }).split('\n\n');
  for (const [i, command] of commands.entries()) {
    expect(printed[i]?.split('\n'), command).toEqual(toWords('***'));
    expect(maskText(command)).toBe(command);
  }
});

test.each([
  'a',
  '-',
  ' ',
  "'",
  "'\\''",
  '"a',
  'token="\\',
  '://a:',
  'curl ',
  ': a.b is ',
  '--token ',
  'eyJ',
  '=a:',
  '=a/',
  'token_',
  'token:',
  ' a_key_a: ',
  '<token>',
  ' -p a',
  'http://a/',
  '/aB1',
])('is quick with a long line of %j', (unit) => {
  const before = process.threadCpuUsage();
  maskText(`'--token=${unit.repeat(200_000 / unit.length)}`);
  expect(process.threadCpuUsage(before).user / 1_000).toBeLessThan(2_000);
});

test('masks the password of a database login in the output of a real program', () => {
  const command = `for dsn in 'me:GoPw7x@tcp(db)/shop' me/OraPw7x@db; do echo "$dsn" | tr ':/@' '   '; done`;
  rememberSecretsIn(command);
  expect(maskText(execFileSync('sh', ['-c', command], { encoding: 'utf8' }))).toBe(
    'me *** tcp(db) shop\nme *** db\n',
  );
});

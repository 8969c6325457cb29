import { expect, test } from 'vitest';
import { fitBrokerConfig } from '../../../src/kafka/setup/broker-config.ts';
import { parseBrokerFile } from '../../../src/kafka/setup/broker-file.ts';
import { findSecurity } from '../../../src/kafka/setup/broker-security.ts';

test.each<[string, Record<string, string>, string | undefined]>([
  ['open brokers', { listeners: 'PLAINTEXT://:9092' }, undefined],
  ['a listener that is named after its protocol', { listeners: 'SSL://:9093' }, 'SSL'],
  [
    'the listener for clients, not those for brokers and controllers',
    {
      listeners: 'CONTROLLER://:9094,INSIDE://:9092,OUTSIDE://:9093',
      'inter.broker.listener.name': 'INSIDE',
      'controller.listener.names': 'CONTROLLER',
      'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT, INSIDE:PLAINTEXT, OUTSIDE:SASL_SSL',
      'listener.name.outside.sasl.enabled.mechanisms': 'GSSAPI, SCRAM-SHA-512',
    },
    'SASL_SSL:SCRAM-SHA-512',
  ],
  [
    'listeners whose names differ in case, with spaces in the map',
    {
      listeners: 'external://:9092,internal://:9093',
      'listener.security.protocol.map': 'EXTERNAL: SASL_SSL, INTERNAL: SASL_SSL',
      'inter.broker.listener.name': 'internal',
      'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
    },
    'SASL_SSL:SCRAM-SHA-512',
  ],
  [
    'the safest listener, also after an open one',
    {
      listeners: 'PLAINTEXT://:9092,SASL_SSL://:9093',
      'security.inter.broker.protocol': 'SASL_SSL',
      'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
    },
    'SASL_SSL:SCRAM-SHA-512',
  ],
  [
    'a login that the test cluster cannot have',
    { listeners: 'SASL_SSL://:9093', 'sasl.enabled.mechanisms': 'GSSAPI' },
    undefined,
  ],
])('finds the security of %s', (_, settings, security) => {
  expect(findSecurity(settings)).toBe(security);
});

test('the test cluster has its own certificates and users, and the rules of the user', () => {
  const text = [
    'listeners=SASL_SSL://:9093',
    'sasl.enabled.mechanisms=PLAIN',
    'ssl.keystore.password=secret',
    'super.users=User:admin',
    'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'allow.everyone.if.no.acl.found=true',
  ].join('\n');
  expect(fitBrokerConfig(parseBrokerFile(text).settings)).toEqual({
    kept: { 'allow.everyone.if.no.acl.found': 'true' },
    replaced: [
      'listeners',
      'sasl.enabled.mechanisms',
      'ssl.keystore.password',
      'super.users',
      'authorizer.class.name',
    ],
    leftOut: [],
    security: 'SASL_SSL:PLAIN',
  });
});

import { describe, expect, test } from 'vitest';
import type { Mode } from '../../../src/model/cluster/mode.ts';
import {
  getSecurity,
  parseSecurity,
  rejectUnsupportedSecurity,
} from '../../../src/model/cluster/security.ts';

describe('parseSecurity', () => {
  test.each([
    ['SSL', { protocol: 'SSL' }],
    ['sasl_ssl:scram-sha-512', { protocol: 'SASL_SSL', mechanism: 'SCRAM-SHA-512' }],
    [' SASL_PLAINTEXT:PLAIN ', { protocol: 'SASL_PLAINTEXT', mechanism: 'PLAIN' }],
    ['PLAINTEXT', { protocol: 'PLAINTEXT' }],
  ])('reads %s', (text, security) => {
    expect(parseSecurity(text)).toEqual(security);
  });

  test.each(['', 'TLS', 'SASL_SSL', 'SASL_SSL:GSSAPI', 'SSL:PLAIN', 'SASL_SSL:'])('refuses "%s"', (text) => {
    expect(() => parseSecurity(text)).toThrow(`"${text}" is not a valid security setting`);
  });
});

test('a cluster is open by default', () => {
  expect(getSecurity({})).toEqual({ protocol: 'PLAINTEXT' });
});

test('KRaft has SCRAM users since Kafka 3.5', () => {
  const check = (mode: Mode, version: string, security: string) => () =>
    rejectUnsupportedSecurity(mode, version, { cluster: { security } });
  expect(check('kraft', '3.4.1', 'SASL_SSL:SCRAM-SHA-512')).toThrow(
    'Kafka 3.4.1 does not support SCRAM-SHA-512',
  );
  expect(check('kraft', '3.5.2', 'SASL_SSL:SCRAM-SHA-512')).not.toThrow();
  expect(check('zk', '3.3.2', 'SASL_SSL:SCRAM-SHA-512')).not.toThrow();
  expect(check('kraft', '3.3.2', 'SASL_SSL:PLAIN')).not.toThrow();
});
